/// A node's registers seen as a table: the ways to read them, and the index that serves listings
/// and expiry. The real disk and the in-memory [RegisterTable] give the same answers.
package io.trefoil.core.model.table;
