package io.trefoil.clients;

import io.lettuce.core.RedisClient;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.codec.StringCodec;
import java.util.Objects;

/** Trefoil's Redis port, through Lettuce with default settings: one connection for all threads. */
final class LettuceStore implements Store {
  private final RedisCommands<String, byte[]> redis;

  LettuceStore(String url) {
    var codec = RedisCodec.of(StringCodec.UTF8, ByteArrayCodec.INSTANCE);
    redis = RedisClient.create(url).connect(codec).sync();
  }

  @Override
  public void read(String key) {
    Objects.requireNonNull(redis.get(key), key);
  }

  @Override
  public void write(String key, byte[] value) {
    redis.set(key, value);
  }

  @Override
  public void openAccount(String key, long balance) {
    redis.incrby(key, balance);
  }

  @Override
  public void transferByReading(String from, String to) {
    throw new UnsupportedOperationException("threads that share a connection cannot use WATCH");
  }
}
