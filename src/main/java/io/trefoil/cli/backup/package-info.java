/// `trefoil backup` and `trefoil restore`: copy all keys of a running cluster to files, and back.
/// The format of the files is in `file`. A restore uses the pipeline of `cli.load`.
///
/// Each backup is complete, so a target needs only put, get, list and delete. With incremental
/// backups the nodes would still read every key. The AWS SDK is large, but knows every way to get
/// credentials. A restored cluster has a new id, and clients name their cluster in every request,
/// so they can tell the two apart while both run.
package io.trefoil.cli.backup;
