package io.trefoil.house;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Which package may import which (docs/internals/architecture.md, "Packages"); and what the
/// protocol and the simulator must do without ([Bans]).
@Tag("slow")
class PackageRulesTest {

  /// Every package under io.trefoil, and what it may import of the others. A protocol's messages
  /// live in its own package, so "messages of the one below" is that package; the runtime facade is
  /// the runtime package; and code that may use a package may also use the values of core.model in
  /// its interface.
  private static final List<String> TABLE =
      """
      files              :
      core.model         :
      core.memory        : core.model
      core.admission     : core.model
      core.operation     : core.model
      core.machine       : core.model core.operation
      core.clock         : core.model core.machine
      core.pacing        : core.machine
      core.ring          : core.model core.machine
      core.membership    : core.model core.machine core.clock core.ring
      core.map           : core.model core.machine core.clock core.ring
      core.register      : core.model core.operation core.machine core.clock core.ring core.map \
      core.pacing core.admission core.memory
      core.stabilization : core.model core.machine core.clock core.ring core.register core.map \
      core.pacing
      core.listing       : core.model core.operation core.machine core.clock core.ring core.register
      core.snapshot      : core.model core.operation core.machine core.clock core.ring core.register
      core.watch         : core.model core.operation core.machine core.clock core.ring core.register \
      core.memory
      core.broadcast     : core.model core.operation core.machine core.register core.map
      core.node          : core
      wire               : core
      lua                :
      redis              : core.model core.operation wire.proto lua
      storage            : files core
      transport          : core.model core.memory core.node wire
      simulation         : core wire redis
      runtime            : files core wire lua redis storage transport
      service            : core.model core.operation core.admission core.memory runtime
      api                : core.model core.operation runtime service
      resp               : core.model core.operation core.memory redis runtime service
      client             :
      cli                : client files core.model core.operation core.memory core.ring redis runtime service \
      simulation
      """
          .lines()
          .toList();

  private static final Path SOURCES = Path.of("src/main/java/io/trefoil");

  /// The package of an imported type, without `io.trefoil`.
  private static final Pattern IMPORT =
      Pattern.compile("(?m)^import (?:static )?io\\.trefoil\\.([a-z.]+)\\.[A-Z]");

  /// A package that only its machine may use.
  private static final Pattern INSIDE =
      Pattern.compile(
          "(core\\.(?:membership|map|register|stabilization|listing|watch|snapshot|broadcast))\\.(?!protocol$).+");

  static List<String> table() {
    return TABLE;
  }

  @ParameterizedTest
  @MethodSource("table")
  void aPackageImportsOnlyWhatItsRowAllows(String row) {
    String[] sides = row.split(":");
    String own = sides[0].strip();
    List<String> allowed = new ArrayList<>(List.of(within(own)));
    Arrays.stream(sides.length > 1 ? sides[1].strip().split(" +") : new String[0])
        .map(PackageRulesTest::within)
        .forEach(allowed::add);

    noClasses()
        .that()
        .resideInAPackage(within(own))
        .should()
        .dependOnClassesThat(
            resideInAPackage("io.trefoil..")
                .and(DescribedPredicate.not(resideInAnyPackage(allowed.toArray(String[]::new)))))
        .because("its row says: " + row)
        .allowEmptyShould(true)
        .check(MainClasses.ALL);
  }

  @Test
  void everyPackageHasARow() {
    String[] rows =
        TABLE.stream().map(row -> within(row.split(":")[0].strip())).toArray(String[]::new);
    classes().should().resideInAnyPackage(rows).check(MainClasses.ALL);
  }

  @Test
  void theServiceKnowsNoHttp() {
    noClasses()
        .that()
        .resideInAPackage(within("service"))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "..http..", "io.vertx.ext.web..", "io.netty..", "jakarta.ws..", "..resteasy..")
        .check(MainClasses.ALL);
  }

  /// Otherwise a protocol could go around rights and limits, by the facade or by the event bus.
  @Test
  void onlyTheServiceAsksTheNodeForKeys() {
    String ways =
        "io\\.trefoil\\.runtime\\.(NodeFacade\\.(execute|keys|count|ingest|explain|watch|unwatch)"
            + "|NodeCall|OperationCall|CallHandler|RunningNode).*";
    noClasses()
        .that()
        .resideOutsideOfPackages(within("service"), "io.trefoil.runtime", within("runtime.host"))
        .should()
        .accessTargetWhere(
            DescribedPredicate.describe(
                "it reaches keys", access -> access.getTarget().getFullName().matches(ways)))
        .check(MainClasses.ALL);
  }

  @Test
  void noPackagesFormACycle() {
    slices()
        .matching("io.trefoil.(**)")
        .should()
        .beFreeOfCycles()
        // The client's transport produces these types of its public API.
        .ignoreDependency(
            resideInAnyPackage("io.trefoil.client.http"),
            nameMatching("io.trefoil.client.(RequestProblem|OutcomeKind|Response|RequestObserver)"))
        .check(MainClasses.ALL);
  }

  /// A machine's main class and its protocol are for everybody, its other packages only for itself.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "membership",
        "map",
        "register",
        "stabilization",
        "listing",
        "watch",
        "snapshot",
        "broadcast"
      })
  void outsideAMachineOnlyItsDoorAndItsProtocolAreVisible(String machine) {
    String door = "io.trefoil.core." + machine;
    noClasses()
        .that()
        .resideOutsideOfPackage(door + "..")
        .should()
        .dependOnClassesThat(
            resideInAPackage(door + "..")
                .and(DescribedPredicate.not(resideInAnyPackage(door, door + ".protocol"))))
        .check(MainClasses.ALL);
  }

  /// The compiler copies constants of other classes, so that their use leaves no trace in the class
  /// files. The imports show it.
  @Test
  void importsOfConstantsFollowTheSameRules() throws IOException {
    List<String> wrong = new ArrayList<>();
    try (Stream<Path> files = Files.walk(SOURCES)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
        String own = SOURCES.relativize(file.getParent()).toString().replace('/', '.');
        IMPORT
            .matcher(Files.readString(file))
            .results()
            .map(match -> match.group(1))
            .filter(other -> !mayImport(own, other))
            .forEach(other -> wrong.add(file.getFileName() + " imports from " + other));
      }
    }
    assertEquals(List.of(), wrong);
  }

  private static boolean mayImport(String own, String other) {
    boolean isInRow =
        TABLE.stream()
            .map(row -> row.split(":"))
            .filter(sides -> isWithin(own, sides[0].strip()))
            .flatMap(sides -> Arrays.stream(String.join(" ", sides).strip().split(" +")))
            .anyMatch(allowed -> isWithin(other, allowed));
    Matcher machine = INSIDE.matcher(other);
    return isInRow && (!machine.matches() || isWithin(own, machine.group(1)));
  }

  private static boolean isWithin(String name, String outer) {
    return (name + ".").startsWith(outer + ".");
  }

  @Test
  void aMachineStandsAloneAtItsDoor() {
    for (String machine :
        List.of(
            "membership",
            "map",
            "register",
            "stabilization",
            "listing",
            "watch",
            "snapshot",
            "broadcast")) {
      List<String> door =
          topLevel()
              .filter(t -> t.getPackageName().equals("io.trefoil.core." + machine))
              .map(JavaClass::getSimpleName)
              .toList();
      assertEquals(1, door.size(), () -> machine + " has at its door " + door);
    }
  }

  @Test
  void theClientNeedsOnlyJavaJacksonAndHttpCore() {
    classes()
        .that()
        .resideInAPackage(within("client"))
        .should()
        .onlyDependOnClassesThat(
            resideInAnyPackage(
                within("client"),
                "java..",
                "javax.net..",
                "com.fasterxml.jackson..",
                "org.apache.hc.core5..",
                // Only the compiler needs these annotations.
                "com.google.errorprone.annotations..",
                "org.jspecify.annotations"))
        .check(MainClasses.ALL);
  }

  @Test
  void theClientChangesNothingGlobal() {
    String global = "javax?\\..*\\.(setProperty|setDefault\\w*|addShutdownHook|addProvider)\\(.*";
    noClasses()
        .that()
        .resideInAnyPackage(within("client"), within("cli.client"))
        .should()
        .accessTargetWhere(
            DescribedPredicate.describe(
                "it changes the JVM", access -> access.getTarget().getFullName().matches(global)))
        .check(MainClasses.ALL);
  }

  /// The client is a library with names of its own.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noTwoTypesShareAName(boolean isClient) {
    Map<String, Long> names =
        topLevel()
            .filter(type -> isWithin(type.getPackageName(), "io.trefoil.client") == isClient)
            .collect(Collectors.groupingBy(JavaClass::getSimpleName, Collectors.counting()));
    names.values().removeIf(count -> count == 1);
    assertEquals(Map.of(), names);
  }

  private static Stream<JavaClass> topLevel() {
    return MainClasses.ALL.stream()
        .filter(JavaClass::isTopLevelClass)
        .filter(type -> !type.getPackageName().startsWith("io.trefoil.wire.proto"))
        .filter(type -> !type.getSimpleName().equals("package-info"));
  }

  @Test
  void theCoreIsPlainJava() {
    classes()
        .that()
        .resideInAPackage("io.trefoil.core..")
        .should()
        .onlyDependOnClassesThat(
            resideInAnyPackage(
                    "io.trefoil.core..",
                    "java.lang..",
                    "java.math",
                    "java.nio",
                    "java.nio.charset",
                    "java.time..",
                    "java.util..")
                .or(resideInAPackage("org.apache.commons.codec.digest")))
        .allowEmptyShould(true)
        .check(MainClasses.ALL);
  }

  @Test
  void onlyOneClassHashes() {
    List<String> hashing =
        MainClasses.ALL.stream()
            .filter(type -> type.getPackageName().startsWith("io.trefoil.core"))
            .filter(PackageRulesTest::usesCommonsCodec)
            .map(JavaClass::getName)
            .toList();
    assertEquals(List.of("io.trefoil.core.model.Key"), hashing);
  }

  @ParameterizedTest
  @CsvSource({"core", "redis", "simulation"})
  void thePureHalfUsesNothingBanned(String pure) {
    for (ArchRule ban : Bans.in(within(pure))) {
      ban.check(MainClasses.ALL);
    }
  }

  private static boolean usesCommonsCodec(JavaClass type) {
    return type.getDirectDependenciesFromSelf().stream()
        .anyMatch(on -> on.getTargetClass().getPackageName().startsWith("org.apache.commons"));
  }

  private static String within(String name) {
    return "io.trefoil." + name + "..";
  }
}
