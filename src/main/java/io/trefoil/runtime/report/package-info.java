/// What people see of the whole cluster: statistics, load, the timeline, and what is under way. All
/// of it runs on the node's event loop, and decides nothing.
///
/// Statistics and the timeline are collected on demand (`ReportExchange`): the node at which
/// somebody looks asks the others, adds up their histograms, and names those that did not respond.
/// Gossip would cost while nobody looks. Events that were stored as keys could not be read during
/// the outage that they explain. The price is that entries which nobody has fetched end with their
/// process, so the timeline is no audit log.
///
/// The busiest keys and clients are counted in sketches where requests enter (`TrafficMeter`). A
/// proposer sees neither reads nor clients, and labels of metrics would be too many and readable by
/// anybody. Sampling runs all the time, because a cause may be gone before somebody asks. A key
/// that is just below the top at every node is missing from the sum. Bulk deletions run in the
/// client and are only announced, because a job in the server would have to survive its node.
package io.trefoil.runtime.report;
