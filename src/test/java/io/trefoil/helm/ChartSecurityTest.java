package io.trefoil.helm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// TLS to the pods, and the ingress.
@Tag("external")
class ChartSecurityTest {

  private static final String INGRESS = "ingress: {enabled: true, hosts: [{host: a.example}], %s}";

  @Test
  void withTlsNoCommandOfTheChartUsesPlainHttp() {
    String jobs = "backup: {existingClaim: old}\nrestore: {from: /backups}";
    String text = Chart.text("birch", "tls: {existingSecret: own}\n" + jobs);
    assertFalse(text.contains("http://"), text);
    assertEquals(text.split("TREFOIL_TOKEN_FILE").length, text.split("TREFOIL_CA").length);
    assertEquals(2, text.split("key: tls.key").length, "only nodes get the private key");
  }

  @Test
  void anIngressRepeatsNoRequest() {
    Chart chart = Chart.of(INGRESS.formatted("allowPlainHttp: true, annotations: {a: b}"));
    assertEquals(
        Map.of("a", "b", "nginx.ingress.kubernetes.io/proxy-next-upstream", "off"),
        chart.one(Ingress.class, "birch-trefoil").getMetadata().getAnnotations());
  }

  @Test
  void anIngressWithoutTlsMustBeAskedFor() {
    for (String plain : List.of("tls: []", "tls: [{hosts: [b.example]}]")) {
      var refusal =
          assertThrows(IllegalStateException.class, () -> Chart.text(INGRESS.formatted(plain)));
      assertTrue(refusal.getMessage().contains("does not cover the host a.example"));
    }
    for (String fine :
        List.of(
            "allowPlainHttp: true",
            "tls: [{hosts: [a.example]}]",
            "tls: [{hosts: ['*.example']}]")) {
      assertTrue(Chart.text(INGRESS.formatted(fine)).contains("kind: Ingress"));
    }
  }
}
