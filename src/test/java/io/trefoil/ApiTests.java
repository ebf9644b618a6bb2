package io.trefoil;

import org.junit.platform.suite.api.ExcludePackages;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/// The tests of the HTTP API, except for those of tokens and TLS. Maven gives a suite to one
/// process as a whole. So the suite builds and starts Quarkus once for each profile. This suite and
/// [AdditionalQuarkusTests] take longest, so their names are the first in the alphabet.
///
/// `pom.xml` leaves out the classes of both where it lists the other tests.
@Suite
@SelectPackages("io.trefoil.api")
@ExcludePackages("io.trefoil.api.access")
@IncludeClassNamePatterns(".*Test")
class ApiTests {}
