/// The types of the listing machine that other packages may use: its messages and alarms.
package io.trefoil.core.listing.protocol;
