package io.trefoil.core.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OtherVersionTest {

  private static final Version MAX_VERSION =
      new Version(new Ballot(-1, new HybridTimestamp(-1), new NodeId(-1), -1));

  @ParameterizedTest
  @ValueSource(strings = {"orders/17", "a@b", "@"})
  void itsPlaceTellsWhatItIs(String key) {
    OtherVersion value = new OtherVersion(new Key(key), MAX_VERSION);
    assertEquals(Optional.of(value), OtherVersion.at(value.place()));
  }

  @Test
  void theLongestKeyHasAPlace() {
    Key longest = new Key("k".repeat(Key.MAX_BYTES));
    assertEquals(
        Optional.of(longest),
        OtherVersion.at(new OtherVersion(longest, MAX_VERSION).place()).map(OtherVersion::key));
    assertThrows(IllegalArgumentException.class, () -> new Key("k".repeat(Key.MAX_BYTES + 1)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "orders/17",
        "trefoil/other-versions/",
        "trefoil/other-versions/@1.2.3.4",
        "trefoil/other-versions/a@b"
      })
  void otherKeysHoldNone(String key) {
    assertEquals(Optional.empty(), OtherVersion.at(new Key(key)));
  }
}
