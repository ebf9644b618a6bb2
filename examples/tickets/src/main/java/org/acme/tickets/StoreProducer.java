package org.acme.tickets;

import io.trefoil.client.Trefoil;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Duration;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** One client for the whole application. */
class StoreProducer {
  @Produces
  @Singleton
  Trefoil connect(
      @ConfigProperty(name = "trefoil.endpoints") String[] endpoints,
      @ConfigProperty(name = "trefoil.timeout") Duration timeout) {
    return Trefoil.builder().endpoints(endpoints).timeout(timeout).build();
  }

  void close(@Disposes Trefoil store) {
    store.close();
  }
}
