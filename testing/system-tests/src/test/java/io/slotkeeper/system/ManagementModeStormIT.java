package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.testkit.RedisProbe;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Changes a managed setting, releases the cluster and adopts it again, each time while a process fails. */
class ManagementModeStormIT {
    /** The faults that Redis Cluster tolerates on its own without data loss. */
    private static final List<StormFault> TOLERATED_FAULTS = List.of(
            StormFault.REBOOT_OF_REPLICA,
            StormFault.HANG_OF_REPLICA,
            StormFault.FREEZE_OF_AGENT,
            StormFault.HANG_UP,
            StormFault.CRASH_OF_AGENT,
            StormFault.CRASH_OF_AGENT_WITH_LEADER,
            StormFault.FREEZE_OF_LEADER,
            StormFault.STOP_OF_AGENT,
            StormFault.STOP_OF_LEADER,
            StormFault.SWITCHOVER_BY_HAND,
            StormFault.PAUSE_BY_HAND,
            StormFault.LONG_SCRIPT);

    /** The approximate duration of each command. */
    private static final int DURATION_MILLIS = 400;

    private static final String SETTING = "slowlog-max-len";

    private Storm storm;
    private SystemCluster cluster;

    @Test
    void nodesEndUpInTheRequestedManagementMode() throws IOException {
        try (Storm started = new Storm("management-storm", MigrationIT.slots())) {
            storm = started;
            cluster = storm.cluster();
            storm.runRounds(this::round);
        }
    }

    private void round(int round) {
        storm.saveAndChangeKeys(storm.any(cluster.shards()), round);
        String value = Integer.toString(1000 + round);
        // A restart from an RDB written before the release would need an operator's decision. See the limits in
        // docs/design/data.md.
        runDuringFault(storm.anyFaultBut(".*FORGOTTEN|RESTART.*|REBOOT"), "settings", "set", SETTING, value);
        cluster.heal();
        awaitEverywhere(SETTING, value);
        storm.assertAllKeysIntact();

        runDuringFault(storm.any(TOLERATED_FAULTS), "release");
        awaitPhase("observing");
        awaitEverywhere("min-replicas-to-write", "0");
        assertUnguarded();

        runDuringFault(storm.any(TOLERATED_FAULTS), "adopt");
        cluster.heal();
        awaitEverywhere("cluster-replica-no-failover", "yes");
        storm.assertAllKeysIntact();
    }

    /** Runs a command during a fault, and repeats the command until it succeeds. */
    private void runDuringFault(StormFault fault, String... arguments) {
        List<String> shards = storm.shuffled(cluster.shards());
        Storm.Hosts hosts = storm.hosts(shards.get(0));
        Storm.Hosts other = storm.hosts(shards.get(1));
        System.out.println(Instant.now() + " " + fault + " of " + hosts + " during " + arguments[0]);
        CompletableFuture<CommandResult> first = CompletableFuture.supplyAsync(
                () -> {
                    storm.sleepUpTo(DURATION_MILLIS);
                    return cluster.cli(arguments);
                },
                task -> new Thread(task).start());
        storm.sleepUpTo(DURATION_MILLIS);
        storm.inject(fault, hosts, other);
        cluster.startMissing();
        if (first.join().code() != 0) {
            Await.asserted(SystemCluster.START, () -> {
                cluster.startMissing();
                CommandResult result = cluster.cli(arguments);
                assertThat(result.code() == 0 || result.err().contains("is in charge; there is nothing to adopt"))
                        .as(result.toString())
                        .isTrue();
            });
        }
    }

    private void awaitPhase(String phase) {
        Await.asserted(SystemCluster.START, () -> {
            cluster.startMissing();
            assertThat(cluster.rest().get("/v1/status").path("phase").asText()).isEqualTo(phase);
        });
    }

    private void awaitEverywhere(String setting, String value) {
        Await.asserted(SystemCluster.SOON, () -> {
            for (String agent : cluster.agents().names()) {
                try (RedisProbe node = cluster.probe(agent)) {
                    assertThat(node.config(setting))
                            .as("%s of %s", setting, agent)
                            .isEqualTo(value);
                }
            }
        });
    }

    /**
     * Checks that the agents have stopped guarding. An agent that still guards its primary fences it when the replicas'
     * agents are silent.
     */
    private void assertUnguarded() {
        List<String> replicas = cluster.shards().stream()
                .flatMap(shard -> cluster.replicas(shard).stream())
                .toList();
        replicas.forEach(agent -> cluster.agent(agent).freeze());
        try {
            FaultInjector.sleep(6000);
            awaitEverywhere("min-replicas-to-write", "0");
        } finally {
            replicas.forEach(agent -> cluster.agent(agent).thaw());
        }
    }
}
