package io.trefoil.cli.backup.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.core.model.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which backup of a target is restored, and which ones are deleted.
class BackupsTest {

  private static final Instant NOON = Instant.parse("2027-01-10T12:00:00Z");
  private static final SourceCluster FIRST = cluster('a', "");
  private static final SourceCluster SECOND = cluster('b', FIRST.clusterId());
  private static final SourceCluster STRANGER = cluster('c', "");

  private static final int CENTURY = 100 * 365 * 24;

  @TempDir private Path folder;

  @Test
  void theNewestBackupsAndTheLastOfEachDayStay() throws Exception {
    for (int hours : List.of(-200, -100, -99, -14, -13, -3, -2, -1)) {
      save(FIRST, "", hours);
    }

    prune(save(FIRST, "", 0), new RetentionPolicy(2, 3));

    assertEquals(names(FIRST, -99, -13, -1, 0), left());
  }

  @Test
  void otherSeriesAndWhatIsNotOursAreNeverDeleted() throws Exception {
    save(FIRST, "", -100);
    save(SECOND, "orders/", -90);
    Files.move(Path.of(save(SECOND, "", -80).address()), folder.resolve("pinned"));
    Files.writeString(Path.of(save(SECOND, "", -70).address(), Manifest.NAME), "{");
    Files.createDirectory(folder.resolve(name(STRANGER, -60)));
    Files.createDirectory(folder.resolve("photos"));
    Files.writeString(folder.resolve("notes.txt"), "mine");
    Backup latest = save(SECOND, "", 0);
    Set<String> before = left();

    prune(latest, new RetentionPolicy(1, 0));

    assertEquals(before, left());
  }

  @Test
  void aBackupWithAClockThatWasAheadDoesNotPushOutTheOneJustMade() throws Exception {
    save(FIRST, "", 500);

    prune(save(FIRST, "", 0), new RetentionPolicy(1, 0));

    assertEquals(names(FIRST, 0, 500), left());
  }

  @Test
  void aRunThatIsOvertakenByAnotherKeepsItsFilesUnlessItWasAbandoned() throws Exception {
    Files.delete(Path.of(save(FIRST, "", -25).address(), Manifest.NAME));
    Files.delete(Path.of(save(FIRST, "", -1).address(), Manifest.NAME));

    prune(save(FIRST, "", 0), new RetentionPolicy(1, 0));

    assertEquals(names(FIRST, -1, 0), left());
  }

  @Test
  void aRunThatFailsOrLosesAFileLeavesNothing() throws Exception {
    try (var writer =
        new BackupWriter(
            new FolderTarget(folder), FIRST, NOON, new BackupHistory(NOON, List.of()))) {
      for (int i = 0; i < 20; i++) {
        writer.add(
            List.of(
                RecordsFileTest.encoded(
                    new SavedRecord(new Key("k" + i), "a/b", new byte[1 << 20], "1", 0))));
      }
      Files.delete(folder.resolve(name(FIRST, 0)).resolve("000000.records.gz"));

      assertThrows(IOException.class, () -> writer.finish("", 1, 1));
    }
    assertEquals(Set.of(), left());
  }

  @Test
  void twoRunsNeverShareAFolder() throws Exception {
    Backup first = save(FIRST, "", 0);

    assertThrows(IOException.class, () -> save(FIRST, "", 0));

    assertEquals(first, chosen(false));
  }

  @Test
  void theNewestFinishedBackupOfAClusterIsChosenWhateverOthersHaveLeft() throws Exception {
    save(SECOND, "", 0);
    Backup newest = save(SECOND, "", 1);
    Files.delete(Path.of(save(SECOND, "", 2).address(), Manifest.NAME));
    save(FIRST, "", 5);
    Files.writeString(Path.of(save(STRANGER, "", 6).address(), Manifest.NAME), "{");

    assertEquals(newest, chosenOf(SECOND));
    assertEquals(
        newest.manifest(),
        ForeignBackup.lastIn(new FolderTarget(Path.of(newest.address()))).manifest());
  }

  @Test
  void aRenamedBackupIsOfTheClusterInItsManifest() throws Exception {
    Backup own = save(FIRST, "", 0);
    Files.move(Path.of(save(SECOND, "", 1).address()), folder.resolve(name(FIRST, 1)));

    assertEquals(own, chosenOf(FIRST));
  }

  @ParameterizedTest
  @ValueSource(ints = {-500, 500})
  void aWrongClockChangesNeitherTheChoiceNorWhatIsKept(int wrong) throws Exception {
    save(FIRST, "", 0);
    Backup misdated = save(FIRST, "", wrong);
    assertEquals(misdated, chosen(false));

    for (int hours = 1; hours <= 3; hours++) {
      Backup latest = save(FIRST, "", hours);
      prune(latest, new RetentionPolicy(2, 0));
      assertEquals(latest, chosen(false));
    }

    assertEquals(wrong > 0 ? names(FIRST, 2, 3, wrong) : names(FIRST, 2, 3), left());
  }

  @Test
  void aBackupWithAClockThatWasBehindIsNotDeletedBeforeOlderOnes() throws Exception {
    save(FIRST, "", 0);
    save(FIRST, "", -500);

    prune(save(FIRST, "", 1), new RetentionPolicy(2, 0));

    assertEquals(names(FIRST, -500, 1), left());
  }

  @Test
  void aDamagedBackupIsNotHiddenByAnOlderOneFromTheFuture() throws Exception {
    Backup misdated = save(FIRST, "", 500);
    Files.writeString(Path.of(save(FIRST, "", 0).address(), Manifest.NAME), "{");

    assertTrue(refusal(false).contains("The backup before it is " + misdated.address()));
  }

  @Test
  void backupsOfAnEarlierReleaseLeaveTheChoiceToTheUserIfOneIsFromTheFuture() throws Exception {
    for (int hours : List.of(CENTURY, -CENTURY, 1 - CENTURY)) {
      Files.delete(Path.of(save(FIRST, "", hours).address(), BackupHistory.NAME));
    }
    String message = refusal(false);
    assertTrue(message.contains("clock") && message.contains(name(FIRST, 1 - CENTURY)), message);

    Backup latest = save(FIRST, "", 2 - CENTURY);
    prune(latest, new RetentionPolicy(2, 0));

    assertEquals(latest, chosen(false));
    assertEquals(names(FIRST, 1 - CENTURY, 2 - CENTURY, CENTURY), left());
  }

  @Test
  void aClusterThatWasRestoredFromTheLastBackupOfAnotherDoesNotHideIt() throws Exception {
    save(FIRST, "", 0);
    Backup real = save(FIRST, "", 1);
    Backup rehearsal = save(SECOND, "", 2, real.descentOfSuccessor());

    String message = refusal(true);

    assertTrue(message.contains("restore " + real.address()), message);
    assertTrue(message.contains("restore " + rehearsal.address()), message);
    assertTrue(message.contains("restored from " + name(FIRST, 1)), message);
    assertEquals(List.of(name(SECOND, 2), name(FIRST, 1)), rehearsal.descentOfSuccessor());
  }

  @Test
  void aClusterCountsAlthoughNoneOfItsBackupsCanBeTaken() throws Exception {
    Path manifest = Path.of(save(FIRST, "orders/", 0).address(), Manifest.NAME);
    save(SECOND, "", 1);
    assertTrue(refusal(true).contains("cluster " + FIRST.clusterId()));

    Files.writeString(manifest, "{");
    assertTrue(refusal(true).contains(manifest + " is not JSON"));

    Files.delete(manifest);
    assertTrue(refusal(true).contains(name(FIRST, 0) + ": it is not finished"));
  }

  @Test
  void aDamagedHistoryStopsTheChoiceButNoNewBackup() throws Exception {
    save(FIRST, "", 0);
    Files.writeString(Path.of(save(FIRST, "", 1).address(), BackupHistory.NAME), "{}");
    assertTrue(refusal(false).contains(BackupHistory.NAME + " is damaged"));

    assertEquals(save(FIRST, "", 2), chosen(false));
  }

  @Test
  void aChoiceThatIsNotClearIsLeftToTheUser() throws Exception {
    Backup full = save(FIRST, "", 0);
    Backup part = save(FIRST, "orders/", 1);
    assertTrue(refusal(false).contains("0 records under 'orders/'"));
    assertTrue(refusal(false).contains("restore " + part.address()));
    assertEquals(full, chosen(true));

    Backup foreign = save(STRANGER, "", 2);
    String message = refusal(true);
    assertTrue(message.contains(full.address()) && message.contains(foreign.address()), message);
  }

  @Test
  void anOlderBackupIsNotTakenInSilenceForADamagedOne() throws Exception {
    Files.writeString(Path.of(save(FIRST, "", 0).address(), Manifest.NAME), "{");
    Backup good = save(FIRST, "", 1);
    assertEquals(good, chosen(false));

    Files.writeString(Path.of(save(FIRST, "", 2).address(), Manifest.NAME), "{");
    assertTrue(refusal(false).contains("The backup before it is " + good.address()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "gs://bucket/x",
        "https://host/x",
        "s3:/bucket",
        "s3://",
        "S3://b",
        "s3:b",
        "file:///tmp"
      })
  void otherUrlsAreRefused(String address) {
    var refusal =
        assertThrows(
            CommandFailedException.class, () -> BackupTarget.of(address, Duration.ofSeconds(1)));
    assertEquals(ExitCode.USAGE, refusal.exitCode());
  }

  private static SourceCluster cluster(char id, String replaces) {
    return new SourceCluster("shop", String.valueOf(id).repeat(16), 1, replaces);
  }

  private Backups backups() {
    return new Backups(new FolderTarget(folder));
  }

  private BackupChoice choice() {
    return new BackupChoice(new FolderTarget(folder), (address, _) -> "restore " + address);
  }

  private Backup chosen(boolean needsAllKeys) throws IOException {
    return choice().choose(Optional.empty(), needsAllKeys, _ -> {});
  }

  private Backup chosenOf(SourceCluster cluster) throws IOException {
    return choice().choose(Optional.of(cluster.clusterId()), false, _ -> {});
  }

  private String refusal(boolean needsAllKeys) {
    return assertThrows(CommandFailedException.class, () -> chosen(needsAllKeys)).getMessage();
  }

  private Backup save(SourceCluster origin, String prefix, int hours)
      throws IOException, InterruptedException {
    return save(origin, prefix, hours, List.of());
  }

  private Backup save(SourceCluster origin, String prefix, int hours, List<String> descent)
      throws IOException, InterruptedException {
    BackupHistory history = backups().historyOfNext(descent);
    try (var writer =
        new BackupWriter(
            new FolderTarget(folder), origin, NOON.plus(Duration.ofHours(hours)), history)) {
      return writer.finish(prefix, 1, 1);
    }
  }

  private void prune(Backup latest, RetentionPolicy retention) throws IOException {
    backups().prune(latest.manifest(), retention, _ -> {});
  }

  private static String name(SourceCluster origin, int hours) {
    return Backups.nameOf(NOON.plus(Duration.ofHours(hours)), origin);
  }

  private static Set<String> names(SourceCluster origin, int... hours) {
    return IntStream.of(hours).mapToObj(each -> name(origin, each)).collect(Collectors.toSet());
  }

  private Set<String> left() throws IOException {
    return Set.copyOf(new FolderTarget(folder).list(""));
  }
}
