/// Writes many records into a cluster and reads them back, for `trefoil load` and for `trefoil
/// restore`.
///
/// ```text
/// RecordSource ──> RecordPipeline ──────────> RecordStep ──> RecordResult ──> LoadReport,
/// text, export     selects, forms groups,     one request    one for each     progress bar,
/// or backup        adapts the rate            for a group    record           the command
/// ```
///
/// Begin with [RecordPipeline]. [LoadCommand] feeds it the records of a file, and [LoadState] lets
/// it continue after an interruption.
package io.trefoil.cli.load;
