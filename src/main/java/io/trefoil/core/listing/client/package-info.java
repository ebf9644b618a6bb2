/// The side of a listing that runs on the client's node. [KeyLister] asks the voters which keys
/// they hold, until a quorum of every partition has answered. [PageMerge] merges the answers into
/// one page, and marks the keys on which the voters disagree, so that the caller reads them.
package io.trefoil.core.listing.client;
