/**
 * Real Trefoil nodes for tests: {@link io.trefoil.testkit.TrefoilCluster} for JUnit, and {@link
 * io.trefoil.testkit.TrefoilTestResource} for Quarkus.
 */
package io.trefoil.testkit;
