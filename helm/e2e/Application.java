import io.trefoil.client.LiveMap;
import io.trefoil.client.Trefoil;
import io.trefoil.client.TrefoilException;
import java.time.Duration;
import java.time.LocalTime;

/// The application of the drill: `Application.java ENDPOINT RECORDS`, with its token in `TOKEN`.
///
/// It keeps a live map of all records, and reads one of them ten times a second. It prints a line
/// whenever what it sees changes. Reads may fail while the cluster is away, but if a record is
/// missing, the application has seen an empty or half restored store, and ends with exit code 1.
final class Application {

  private static final String KEY = "e2e/0";

  public static void main(String[] arguments) throws InterruptedException {
    int records = Integer.parseInt(arguments[1]);
    Trefoil store = Trefoil.builder().endpoints(arguments[0]).token(System.getenv("TOKEN")).build();
    LiveMap<String> map = store.liveMap("e2e/", String.class);
    Trefoil impatient = store.withTimeout(Duration.ofSeconds(2));
    String before = "";
    for (int turn = 0; ; turn++) {
      read(impatient, "e2e/" + turn % records);
      int size = map.size();
      if (size < records) {
        fail("the live map has only " + size + " keys");
      }
      String now =
          "%s, %d keys, live %s, read %s"
              .formatted(
                  map.isCurrent() ? "current" : "not current",
                  size,
                  firstWord(map.get(KEY)),
                  read(impatient, KEY));
      if (!now.equals(before)) {
        System.out.println(LocalTime.now() + ": " + now);
      }
      before = now;
      Thread.sleep(100);
    }
  }

  private static String read(Trefoil store, String key) {
    try {
      var entry = store.get(key);
      if (entry.isEmpty()) {
        fail("a read did not find " + key);
      }
      return firstWord(entry.get().text());
    } catch (TrefoilException away) {
      return "failed";
    }
  }

  private static String firstWord(String value) {
    return value.split(" ")[0];
  }

  private static void fail(String why) {
    System.out.println("FAILED: " + why);
    System.exit(1);
  }
}
