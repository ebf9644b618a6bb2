/** The Java client of Trefoil. Begin with {@link io.trefoil.client.Trefoil}. */
@SuppressWarnings("requires-automatic")
module io.trefoil.client {
  requires transitive com.fasterxml.jackson.databind;
  requires org.apache.httpcomponents.core5.httpcore5;
  requires static com.google.errorprone.annotations;
  requires static org.jspecify;

  exports io.trefoil.client;
}
