/// Read-only descriptions of the cluster, its ring and its keys, made from what one node knows.
/// These types are immutable. The admin API writes the views as JSON just as they are, so renaming
/// a component changes the API. An empty `Optional` is written as null.
package io.trefoil.runtime.view;
