/** The Java client of Trefoil. Begin with {@link io.trefoil.client.Trefoil}. */
module io.trefoil.client {
  requires transitive com.fasterxml.jackson.databind;
  requires java.net.http;
  requires static com.google.errorprone.annotations;
  requires static org.jspecify;

  exports io.trefoil.client;
}
