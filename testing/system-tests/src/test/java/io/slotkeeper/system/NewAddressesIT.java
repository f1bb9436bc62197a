package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.net.TestNetwork;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All nodes restart at new addresses while the old addresses drop packets, as when all pods of a cluster are replaced. */
@Tag("faults")
class NewAddressesIT {
    /** The node timeout is 15 s. Redis itself would give up a replica's connection attempt after 60 s, and then repeat it. */
    private static final Duration HEALED = Duration.ofSeconds(55);

    @Test
    void theClusterHealsAndKeepsItsData() {
        assumeTrue(TestNetwork.missing().isEmpty(), () -> TestNetwork.missing().orElseThrow());
        SystemOptions options = SystemOptions.of("addresses", 1, 2)
                .withAppendOnly(true)
                .withHostLayout(HostLayout.on(TestNetwork.create(List.of("c1", "a1", "a2", "a3"))));
        try (SystemCluster cluster = SystemCluster.start(options)) {
            write(cluster, "before");
            cluster.awaitReplicated("s1");
            RedisServer former = cluster.server("a1");

            cluster.agents().readdressAll();

            assertDropsPackets(former);
            Await.asserted(HEALED, () -> cluster.agents().names().forEach(name -> assertConnected(cluster, name)));
            cluster.awaitHealthy();
            write(cluster, "after");
            cluster.awaitReplicated("s1");
            for (String name : cluster.agents().names()) {
                try (RedisProbe probe = cluster.probe(name)) {
                    assertThat(probe.dbSize()).as("keys of " + name).isEqualTo(2);
                }
            }
        }
    }

    @Test
    void aReadyClusterRedirectsClientsToTheNewAddresses() {
        assumeTrue(TestNetwork.missing().isEmpty(), () -> TestNetwork.missing().orElseThrow());
        SystemOptions options = SystemOptions.of("redirections", 2, 0)
                .withAppendOnly(true)
                .withHostLayout(HostLayout.on(TestNetwork.create(List.of("c1", "a1", "a2"))));
        try (SystemCluster cluster = SystemCluster.start(options)) {
            cluster.agents().readdressAll();

            Await.asserted(HEALED, () -> {
                String slots = cluster.rest().get("/v1/slots").toString();
                assertThat(cluster.addresses()).allMatch(address -> slots.contains('"' + address.getHost() + '"'));
                assertThat(cluster.rest().exchange("/health/ready").status()).isEqualTo(200);
            });
            cluster.agents().names().forEach(name -> assertConnected(cluster, name));
        }
    }

    private static void write(SystemCluster cluster, String key) {
        try (RedisProbe probe = cluster.probe(cluster.primary("s1"))) {
            probe.command("SET", key, "1");
        }
    }

    private static void assertDropsPackets(RedisServer former) {
        assertThatThrownBy(() -> {
                    try (Socket socket = new Socket()) {
                        socket.connect(new InetSocketAddress(former.address().getHost(), former.port()), 4000);
                    }
                })
                .isInstanceOf(SocketTimeoutException.class);
    }

    private static void assertConnected(SystemCluster cluster, String name) {
        try (RedisProbe probe = cluster.probe(name)) {
            String nodes = probe.command("CLUSTER", "NODES").toString();
            for (RedisServer other : cluster.agents().servers()) {
                assertThat(nodes).as("CLUSTER NODES of " + name).contains(other.address() + "@");
            }
            assertThat(probe.role()).as("role of " + name).matches(role -> role.primary() || role.linkUp());
        }
    }
}
