/** The Java client of Trefoil. Begin with {@link io.trefoil.client.Trefoil}. */
module io.trefoil.client {
  requires transitive com.fasterxml.jackson.databind;
  requires java.net.http;
  requires static com.google.errorprone.annotations;

  exports io.trefoil.client;
  exports io.trefoil.client.http;
}
