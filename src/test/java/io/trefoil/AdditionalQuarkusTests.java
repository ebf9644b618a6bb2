package io.trefoil;

import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/// The tests that start Quarkus and are not in [ApiTests]. They run in another process, at the same
/// time.
@Suite
@SelectPackages("io.trefoil.api.access")
@SelectClasses(
    names = {
      "io.trefoil.MetricsTest",
      "io.trefoil.cli.ManyKeysTest",
      "io.trefoil.cli.backup.BackupCommandTest",
      "io.trefoil.cli.lock.LockCommandTest",
      "io.trefoil.helm.MonitoringTest"
    })
@IncludeClassNamePatterns(".*Test")
class AdditionalQuarkusTests {}
