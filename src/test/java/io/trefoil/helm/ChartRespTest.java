package io.trefoil.helm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The chart's switch for the Redis port.
@Tag("external")
class ChartRespTest {

  private static final String NAME = "birch-trefoil";

  @Test
  void thePortIsClosedByDefault() {
    assertFalse(Chart.text("").matches("(?s).*(\\b6379\\b|TREFOIL_RESP).*"));
  }

  @Test
  void theSwitchOpensTheWayFromTheClientsToTheNodes() {
    Chart chart =
        Chart.of(
            """
            resp: {enabled: true, port: 7000, nodePort: 30379}
            service: {type: NodePort, allowPlainText: true}
            networkPolicy: {clients: [{ipBlock: {cidr: 10.0.0.0/8}}]}
            """);
    var offered = chart.one(Service.class, NAME).getSpec().getPorts().getLast();
    var pod = chart.one(StatefulSet.class, NAME).getSpec().getTemplate().getSpec();
    var node = pod.getContainers().getFirst();

    assertEquals(List.of(7000, 30379), List.of(offered.getPort(), offered.getNodePort()));
    assertEquals(offered.getTargetPort().getStrVal(), node.getPorts().getLast().getName());
    assertEquals(6379, node.getPorts().getLast().getContainerPort());
    assertTrue(node.getEnv().contains(new EnvVar("TREFOIL_RESP_PORT", "6379", null)));
    assertEquals(
        List.of("10.0.0.0/8"),
        chart.one(NetworkPolicy.class, NAME).getSpec().getIngress().stream()
            .filter(rule -> rule.getPorts().stream().anyMatch(p -> p.getPort().getIntVal() == 6379))
            .map(rule -> rule.getFrom().getFirst().getIpBlock().getCidr())
            .toList());
  }

  @Test
  void portsThatCannotWorkAreRefused() {
    assertRefused("resp: {enabled: true, port: 8080}", "resp.port and service.port are both 8080");
    assertRefused("resp: {enabled: true, nodePort: 30379}", "service.type is ClusterIP");
    assertRefused("settings: {resp.port: 6379}", "resp.port");
  }

  private static void assertRefused(String values, String reason) {
    String said = assertThrows(IllegalStateException.class, () -> Chart.of(values)).getMessage();
    assertTrue(said.contains(reason), said);
  }
}
