package io.trefoil.simulation;

import io.trefoil.core.machine.Rule;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The settings of one run.
///
/// @param seed the source of all random numbers in the run
/// @param nodes 1 to 10,000
/// @param scenario the workload and the faults
/// @param duration the longest time with faults, in virtual time; the run ends earlier when the
///   clients have finished, and later if their checks need more time
/// @param rules the rules of the register protocol in force; all of them, unless a test examines
///   what happens without one
/// @param production whether the nodes have the delays and memory of real ones, instead of those
///   that make rare events frequent
public record SimulationSettings(
    long seed,
    int nodes,
    Scenario scenario,
    Duration duration,
    Set<Rule> rules,
    boolean production) {

  /// The largest number of nodes in one run.
  public static final int MAX_NODES = 10_000;

  private static final Duration DURATION = Duration.ofSeconds(30);

  /// Refuses numbers out of range.
  ///
  /// @throws IllegalArgumentException with an explanation
  public SimulationSettings {
    if (nodes < 1 || nodes > MAX_NODES) {
      throw new IllegalArgumentException(
          "a simulation has 1 to " + MAX_NODES + " nodes, not " + nodes);
    }
    if (duration.isNegative() || duration.isZero()) {
      throw new IllegalArgumentException("the duration " + duration + " is not above zero");
    }
  }

  /// A run with all rules for at most half a minute.
  public static SimulationSettings of(long seed, int nodes, Scenario scenario) {
    return new SimulationSettings(seed, nodes, scenario, DURATION, Rule.ALL, false);
  }

  /// The same with other rules.
  public SimulationSettings with(Set<Rule> others) {
    return new SimulationSettings(seed, nodes, scenario, duration, others, production);
  }

  /// The same without the rules of these names.
  ///
  /// @throws IllegalArgumentException if there is no rule with one of the names
  public SimulationSettings without(Collection<String> names) {
    Set<Rule> others = EnumSet.copyOf(rules);
    for (String name : names) {
      if (!ruleNames().contains(name)) {
        throw new IllegalArgumentException(
            "no rule is called " + name + "; there are " + String.join(", ", ruleNames()));
      }
      others.remove(Rule.valueOf(name));
    }
    return with(others);
  }

  /// The names of all rules.
  public static List<String> ruleNames() {
    return Rule.ALL.stream().map(Rule::name).toList();
  }

  /// The same with another longest time with faults.
  public SimulationSettings with(Duration other) {
    return new SimulationSettings(seed, nodes, scenario, other, rules, production);
  }

  /// The same with or without the settings of production.
  public SimulationSettings withProduction(boolean other) {
    return new SimulationSettings(seed, nodes, scenario, duration, rules, other);
  }

  /// The command that repeats this run.
  public String command() {
    String run =
        "trefoil simulate --seed %d --nodes %d --scenario %s --duration %ds"
            .formatted(seed, nodes, scenario.label(), duration.toSeconds());
    return Rule.ALL.stream()
        .filter(rule -> !rules.contains(rule))
        .map(rule -> " --without " + rule)
        .collect(Collectors.joining("", run, production ? " --production" : ""));
  }
}
