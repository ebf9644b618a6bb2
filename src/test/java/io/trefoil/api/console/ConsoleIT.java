package io.trefoil.api.console;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// The console in Chromium, against real nodes. All steps share one cluster and one browser, and
/// leave screenshots in `target/console`.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleIT {

  @TempDir private static Path folder;
  private static ConsoleFixture console;

  @RegisterExtension
  private final AfterTestExecutionCallback evidence =
      test ->
          test.getExecutionException()
              .ifPresent(_ -> console.keepEvidence(test.getRequiredTestMethod().getName()));

  @BeforeAll
  static void start() throws IOException {
    console = new ConsoleFixture(folder);
  }

  @BeforeEach
  void awaitStable() {
    console.awaitStable();
  }

  @AfterEach
  void closePages() {
    console.closePages();
  }

  @AfterAll
  static void stop() {
    if (console != null) {
      console.close();
    }
  }

  @Test
  void anAdminCommandAtAnotherNodeJoinsThePast() {
    EventsSteps.anAdminCommandAtAnotherNodeJoinsThePast(console);
  }

  @Test
  void aBusyKeyAndARefusalAreNamedToThoseWhoMayKnow() {
    TrafficSteps.aBusyKeyAndARefusalAreNamedToThoseWhoMayKnow(console);
  }

  @Test
  void aFolderShowsItsSizeAndItsDeletionIsAnEvent() {
    TrafficSteps.aFolderShowsItsSizeAndItsDeletionIsAnEvent(console);
  }

  @Test
  void aTypedKeyShowsItsPlaceAndItsReplicas() {
    RingSteps.aTypedKeyShowsItsPlaceAndItsReplicas(console);
  }

  @Test
  void previewsShowWhatWouldMove() {
    RingSteps.previewsShowWhatWouldMove(console);
  }

  @Test
  void aWrongTokenIsRefused() {
    SessionSteps.aWrongTokenIsRefused(console);
  }

  @Test
  void theConsoleIsSmallAndNeedsOnlyItsNode() {
    SessionSteps.theConsoleIsSmallAndNeedsOnlyItsNode(console);
  }

  @Test
  void fiveTabsStayLive() {
    SessionSteps.fiveTabsStayLive(console);
  }

  @Test
  void theConsoleOutlivesItsNode() throws IOException {
    SessionSteps.theConsoleOutlivesItsNode(console);
  }

  @Test
  void aKeyIsWrittenExplainedAndDeleted() {
    KeysSteps.aKeyIsWrittenExplainedAndDeleted(console);
  }

  @Test
  void anEditChangesNothingUnseen() {
    KeysSteps.anEditChangesNothingUnseen(console);
  }

  @Test
  void anOverwriteHasTheTypeAndTheExpiryOfTheForm() {
    KeysSteps.anOverwriteHasTheTypeAndTheExpiryOfTheForm(console);
  }

  @Test
  void aDoubtfulNameAndATooLongExpiryAreExplained() {
    KeysSteps.aDoubtfulNameAndATooLongExpiryAreExplained(console);
  }

  @Test
  void aSaveWithoutAnAnswerCanBeStopped() {
    KeysSteps.aSaveWithoutAnAnswerCanBeStopped(console);
  }

  @Test
  void anEditKeepsAnExpiryAboveTheLongestTimeToLive() {
    KeysSteps.anEditKeepsAnExpiryAboveTheLongestTimeToLive(console);
  }

  @Test
  void neitherAnExpiredValueNorAProxysPageIsShown() {
    KeysSteps.neitherAnExpiredValueNorAProxysPageIsShown(console);
  }

  @Test
  void collectionsAreTablesAndStayWellFormed() {
    CollectionViewSteps.collectionsAreTablesAndStayWellFormed(console);
  }

  @Test
  void aMebibyteGoesUpAndComesDown() throws IOException {
    KeysSteps.aMebibyteGoesUpAndComesDown(console);
  }

  @Test
  void aReaderPagesThroughHostileKeysAndValues() {
    KeysSteps.aReaderPagesThroughHostileKeysAndValues(console);
  }

  @Test
  void typingInTheSearchBoxLosesNothing() {
    KeysSteps.typingInTheSearchBoxLosesNothing(console);
  }

  @Test
  void aLateSaveLosesNoTextAndIsNoConflict() {
    KeysSteps.aLateSaveLosesNoTextAndIsNoConflict(console);
  }

  @Test
  void aKeptExpiryCountsDownAndASlowSaveDoesNotLengthenIt() {
    KeysSteps.aKeptExpiryCountsDownAndASlowSaveDoesNotLengthenIt(console);
  }

  @Test
  void theExpiryOfTheValueInAConflictIsAChoice() {
    KeysSteps.theExpiryOfTheValueInAConflictIsAChoice(console);
  }

  @Test
  void aFinishedBackupIsShownAndIsAnEvent() {
    OverviewSteps.aFinishedBackupIsShownAndIsAnEvent(console);
  }

  @Test
  void aSuggestedCommandNamesItsCluster() {
    OverviewSteps.aSuggestedCommandNamesItsCluster(console);
  }

  @Test
  void aKillAndAReturnAreSeen() throws IOException {
    OverviewSteps.aKillAndAReturnAreSeen(console);
  }

  @Test
  void aReaderIsOfferedNoAdminCommands() {
    AdminCommandSteps.aReaderIsOfferedNoAdminCommands(console);
  }

  /// It is the last, because node-4 does not return.
  @Order(Integer.MAX_VALUE)
  @Test
  void aDecommissionRunsToItsEnd() {
    AdminCommandSteps.aDecommissionRunsToItsEnd(console);
  }
}
