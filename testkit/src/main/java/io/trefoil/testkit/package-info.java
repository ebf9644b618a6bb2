/** Real nodes for JUnit tests. Begin with {@link io.trefoil.testkit.TrefoilCluster}. */
package io.trefoil.testkit;
