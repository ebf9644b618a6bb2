package io.trefoil.simulation.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/// A test with a cluster of the product's own nodes in virtual time, run once for each of several
/// seeds. Its method takes a [SimulatedCluster]. After each run every invariant of the protocol
/// must have held, and all operations of the test must have been linearizable, or the test fails.
///
/// The name of each run contains its seed. `-Dtrefoil.seed=7` runs only that one, with exactly the
/// same events.
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(SimulatedClusterExtension.class)
public @interface SimulatedTest {

  /// The number of nodes, all started and ready when the test begins.
  int nodes() default 5;

  /// The number of runs, each with its own seed. More runs find more and take longer.
  int seeds() default 10;

  /// The first run's seed.
  long firstSeed() default 1;

  /// How long a node must be dead before its partitions are given to others, in seconds of virtual
  /// time; above the lease of 10 s.
  int evictionDelaySeconds() default 30;
}
