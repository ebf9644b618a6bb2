/// Real nodes for JUnit tests. Begin with [io.trefoil.testkit.TrefoilCluster].
///
/// The test kit starts real processes from a server inside its jar. Nodes in the tests' JVM could
/// not be killed or frozen, and Testcontainers would need Docker.
package io.trefoil.testkit;
