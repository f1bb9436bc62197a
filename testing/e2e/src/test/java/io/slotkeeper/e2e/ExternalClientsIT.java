package io.slotkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A Service for each pod, under an operator that has Roles in one namespace and no other rights. */
class ExternalClientsIT extends KubernetesTest {
    @AfterEach
    void restoreTheOperator() {
        if (namespace != null) {
            Chart.watchAllNamespaces();
        }
    }

    @Test
    void theSlotMapHasTheAddressesThatKubernetesAssigns() throws IOException {
        Chart.installFor(namespace);
        assertThat(Commands.run(
                        "kubectl get clusterroles,clusterrolebindings -l app.kubernetes.io/part-of=slotkeeper -o name"))
                .isEmpty();
        namespace.secret("shared-password", Map.of("password", "secret"));
        Cluster shared = applySample("external-clients", "shared", "{" + SMALL_SAMPLE + ", shards: 1}");
        shared.awaitSettled();
        Set<String> pods = shared.uids("redis");

        // These patches stand in for a cloud's controller, which the test cluster lacks.
        assignLoadBalancer("shared-shard-0-0", "{ip: 192.0.2.10}");
        assignLoadBalancer("shared-shard-0-1", "{hostname: b.example.com}");
        awaitAddresses(shared, Set.of("192.0.2.10:6379", "b.example.com:6379"));

        shared.patch("network: {podServices: NodePort}");
        Map<String, String> addresses = new TreeMap<>();
        shared.pods("redis")
                .forEach((name, pod) -> addresses.put(
                        name,
                        pod.at("/status/hostIP").asText() + ":"
                                + namespace
                                        .get("service " + name + "-outside")
                                        .at("/spec/ports/0/nodePort")
                                        .asInt()));
        awaitAddresses(shared, Set.copyOf(addresses.values()));
        assertThat(shared.uids("redis")).isEqualTo(pods);

        String primary = addresses.get(shared.primary());
        String host = primary.substring(0, primary.indexOf(':'));
        String port = primary.substring(primary.indexOf(':') + 1);
        int topology = namespace
                .get("service shared-coordinator-outside")
                .at("/spec/ports/0/nodePort")
                .asInt();
        assertThat(redisCli("-h " + host + " -p " + topology + " cluster slots").lines())
                .containsSequence(host, port);
        assertThat(redisCli("-h " + host + " -p " + port + " set a 1")).isEqualTo("OK");
        assertThat(Chart.metrics())
                .filteredOn(text -> text.contains("\nslotkeeper_operator_leader 1"))
                .singleElement()
                .asString()
                .contains(
                        "slotkeeper_operator_reconciliation_seconds_count{controller=\"redisclusters\",result=\"success\"}");
    }

    private void assignLoadBalancer(String pod, String ingress) {
        namespace.kubectl(
                "patch service " + pod + "-outside --subresource=status --type=merge -p",
                "status: {loadBalancer: {ingress: [" + ingress + "]}}");
    }

    private static void awaitAddresses(Cluster cluster, Set<String> expected) {
        cluster.await(
                "the slot map has " + expected,
                () -> Commands.json(cluster.api("/v1/slots")).findValues("outside").stream()
                        .map(address -> address.path("host").asText() + ":"
                                + address.path("port").asInt())
                        .collect(Collectors.toSet())
                        .equals(expected));
    }

    private String redisCli(String arguments) {
        return namespace
                .kubectl(
                        "exec shared-shard-0-0 -c redis -- sh -c",
                        "REDISCLI_AUTH=$(cat /run/slotkeeper/password) redis-cli " + arguments)
                .strip();
    }
}
