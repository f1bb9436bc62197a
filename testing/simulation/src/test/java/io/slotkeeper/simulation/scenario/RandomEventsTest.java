package io.slotkeeper.simulation.scenario;

import static io.slotkeeper.proptest.Generators.longs;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.proptest.Property;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs random sequences of faults. No exception may be thrown, the invariants must hold after every step, and the
 * cluster must recover afterwards. A failure prints its seed.
 */
class RandomEventsTest {
    private static final List<CommandType> COMMANDS = List.of(CommandType.values());
    private static final List<Reaction> REACTIONS = List.of(Reaction.values());
    private static final long REFUSES_WRITES_NANOS = 2_000_000_000;

    @Test
    void theClusterRecoversFromRandomFaults() {
        checkRecovery(10);
    }

    @Test
    @Tag("full")
    void theClusterRecoversFromManyMoreRandomFaults() {
        checkRecovery(190);
    }

    private static void checkRecovery(int tries) {
        Property.check(tries, input -> {
            long seed = input.draw("seed", longs());
            Random random = new Random(seed);
            StagedCluster cluster = StagedCluster.formed(1 + random.nextInt(3), 1 + random.nextInt(2));
            List<FakeAgent> agents = List.copyOf(cluster.agents());
            for (int i = 0; i < 40; i++) {
                injectFault(cluster, agents.get(random.nextInt(agents.size())), random);
                cluster.run(random.nextInt(5) == 0 ? random.nextInt(3000) : random.nextInt(30));
            }
            heal(cluster, agents);
            assertThat(awaitRecovery(cluster))
                    .as(() -> "healed: "
                            + cluster.leader()
                                    .loop()
                                    .overview(cluster.leader().now())
                                    .text())
                    .isTrue();
        });
    }

    /**
     * Returns whether the cluster becomes ready. If the nodes of a shard have diverged, this method chooses a data set
     * with the command that the status suggests.
     */
    private static boolean awaitRecovery(StagedCluster cluster) {
        for (int second = 0; second < 60; second++) {
            if (cluster.runUntil(cluster::isReady, 1000)) {
                return true;
            }
            String status =
                    cluster.leader().loop().overview(cluster.leader().now()).text();
            for (Shard shard : cluster.map().shards()) {
                String primary = shard.primary().agent();
                if (status.contains("`slotkeeper failover " + shard.id() + " --to " + primary + "`")) {
                    cluster.request(
                            new PromotionRequest(ElectionKind.FAILOVER, shard.id(), Optional.of(primary), 1000));
                }
            }
        }
        return false;
    }

    private static void injectFault(StagedCluster cluster, FakeAgent agent, Random random) {
        switch (random.nextInt(10)) {
            case 0, 1 -> crashOrStart(cluster, agent, random);
            case 2 -> restartUnnoticed(cluster, agent, random);
            case 3 -> stopOrRestart(cluster, agent, random);
            case 4 -> cluster.changeLeader();
            case 5 -> cluster.log().failNext(record -> true, random.nextBoolean());
            case 6 -> request(cluster, random);
            case 7 -> cluster.write("s1", 1 + random.nextInt(50));
            default -> agent.scheduleReaction(any(COMMANDS, random), any(REACTIONS, random));
        }
    }

    private static <T> T any(List<T> values, Random random) {
        return values.get(random.nextInt(values.size()));
    }

    private static void crashOrStart(StagedCluster cluster, FakeAgent agent, Random random) {
        if (agent.node().isUp()) {
            cluster.crash(agent);
        } else {
            ensureAgentRuns(agent);
            cluster.start(agent, random.nextInt(4) == 0);
        }
    }

    private static void restartUnnoticed(StagedCluster cluster, FakeAgent agent, Random random) {
        ensureAgentRuns(agent);
        cluster.restartUnnoticed(agent, random.nextBoolean());
    }

    /** Starts the agent first, because no node starts without its agent (assumption A5 of docs/safety.md). */
    private static void ensureAgentRuns(FakeAgent agent) {
        if (!agent.isRunning()) {
            agent.restart();
        }
    }

    private static void stopOrRestart(StagedCluster cluster, FakeAgent agent, Random random) {
        if (!agent.isRunning()) {
            agent.restart();
        } else if (isAboutToFence(cluster, agent)) {
            return;
        } else if (random.nextBoolean()) {
            cluster.stopAndLeave(agent);
        } else {
            agent.stop();
        }
    }

    /**
     * Returns whether the node has just restarted or has paused writes. Only its agent can fence it then (assumptions
     * A4 and A5 of docs/safety.md).
     */
    private static boolean isAboutToFence(StagedCluster cluster, FakeAgent agent) {
        return cluster.nanos() - agent.node().startedNanos < REFUSES_WRITES_NANOS
                || agent.node().isPaused(cluster.nanos());
    }

    private static void request(StagedCluster cluster, Random random) {
        ElectionKind kind = random.nextBoolean() ? ElectionKind.FAILOVER : ElectionKind.SWITCHOVER;
        cluster.request(new PromotionRequest(kind, "s1", Optional.empty(), 100 + random.nextInt(2000)));
    }

    private static void heal(StagedCluster cluster, List<FakeAgent> agents) {
        for (FakeAgent agent : agents) {
            ensureAgentRuns(agent);
            if (!agent.node().isUp()) {
                cluster.start(agent, false);
            }
        }
    }
}
