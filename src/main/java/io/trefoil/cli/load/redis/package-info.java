/// Reads the keys of a running Redis or Valkey, for `trefoil load`.
package io.trefoil.cli.load.redis;
