package io.trefoil.cli.keys;

import io.trefoil.client.ListOptions;
import io.trefoil.core.model.Key;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Which keys a command is about.
final class KeyScopeOptions {

  @Parameters(
      arity = "0..1",
      paramLabel = "PREFIX",
      defaultValue = "",
      description = "Only keys that begin with this text.")
  private String prefix;

  @Option(names = "--after", paramLabel = "KEY", description = "Begin after this key.")
  private Key after;

  String prefix() {
    return prefix;
  }

  ListOptions options() {
    return after == null ? ListOptions.defaults() : ListOptions.defaults().after(after.text());
  }
}
