/// The output of commands (results, tables, progress, errors, exit codes), and the commands `token`
/// and `completion`, which ask no node. All commands write through it, so `--json` works alike
/// everywhere.
package io.trefoil.cli.console;
