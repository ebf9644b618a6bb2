package io.trefoil;

import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/// The tests that start Quarkus. Maven gives a suite to one process as a whole. So Quarkus is built
/// and started once for each profile, and the other process runs the other tests meanwhile. The
/// suite takes longest, so its name is the first in the alphabet.
///
/// `pom.xml` leaves out the same classes where it lists the other tests.
@Suite
@SelectPackages("io.trefoil.api")
@SelectClasses(
    names = {
      "io.trefoil.MetricsTest",
      "io.trefoil.cli.ManyKeysTest",
      "io.trefoil.cli.backup.BackupCommandTest",
      "io.trefoil.cli.lock.LockCommandTest",
      "io.trefoil.helm.MonitoringTest"
    })
@IncludeClassNamePatterns(".*Test")
class AllQuarkusTests {}
