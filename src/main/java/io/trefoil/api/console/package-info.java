/// Serves the console, whose sources are in `src/main/resources/console`.
///
/// The console is plain ES modules without a build step, and uses only the public API of its own
/// node. Stored values have the same origin, so only scripts with the page's nonce run, and the
/// token is sent as a header instead of a cookie. The console polls, because HTTP/1 gives all tabs
/// only six connections together.
package io.trefoil.api.console;
