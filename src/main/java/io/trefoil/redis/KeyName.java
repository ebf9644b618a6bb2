package io.trefoil.redis;

/// A key as a Redis client names it.
///
/// @param database from 0 to below [#DATABASES]
public record KeyName(int database, Bytes name) {
  /// The number of databases.
  public static final int DATABASES = 16;
}
