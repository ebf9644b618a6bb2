/// Writes many records into a cluster and reads them back, for `trefoil load` and for `trefoil
/// restore`.
///
/// ```text
/// RecordSource ──> RecordPipeline ──────────> RecordStep ──> RecordResult ──> LoadReport,
/// text, export     selects, forms groups,     one request    one for each     progress bar,
/// or backup        runs the workers           for a group    record           the command
/// ```
///
/// Begin with [RecordPipeline]. [LoadCommand] feeds it the records of a file.
package io.trefoil.cli.load;
