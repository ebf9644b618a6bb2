/// Serves the console, whose sources are in `src/main/resources/console`.
package io.trefoil.api.console;
