/// The side of a listing that runs on every voter, and answers which keys it holds. It keeps no
/// state between the pages of a listing.
package io.trefoil.core.listing.server;
