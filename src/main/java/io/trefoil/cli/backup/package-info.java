/// `trefoil backup` and `trefoil restore`: copy all keys of a running cluster to files, and back.
/// The format of the files is in `file`. A restore uses the pipeline of `cli.load`.
package io.trefoil.cli.backup;
