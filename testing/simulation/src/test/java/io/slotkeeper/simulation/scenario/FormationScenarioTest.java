package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.plan.Grouping;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormationScenarioTest {

    @ParameterizedTest
    @CsvSource({"1,0", "1,1", "1,2", "2,0", "2,1", "2,2", "3,0", "3,1", "3,2", "5,0", "5,1", "5,2"})
    void formsEveryShape(int shards, int replicas) {
        StagedCluster cluster = StagedCluster.unformed(shards, replicas);

        assertThat(cluster.runUntil(cluster::isReady, 2500))
                .as("ready within 2.5 s")
                .isTrue();

        assertThat(cluster.map().shards()).hasSize(shards);
        assertThat(cluster.map().coversAllSlots()).isTrue();
        for (Shard shard : cluster.map().shards()) {
            assertThat(cluster.primaryOf(shard.id()).node().role()).isEqualTo(NodeRole.PRIMARY);
            assertThat(shard.replicas()).hasSize(replicas);
            for (FakeAgent replica : cluster.replicasOf(shard.id())) {
                assertThat(replica.node().primary())
                        .isEqualTo(Optional.of(shard.primary().id()));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        // Columns: nodes,  planned shards, shards and replicas in the log.
        "2, 2, 2, 0",
        "6, 3, 3, 1"
    })
    void aNewLeaderCanChangeTheSizeUntilTheShardsArePlanned(int nodes, int planned, int shards, int replicas) {
        StagedCluster cluster = StagedCluster.withoutAgents(new ClusterSettings(3, 1), new ClusterSettings(2, 0));
        for (int i = 0; i < nodes; i++) {
            cluster.addAgent();
        }
        cluster.run(3000);

        cluster.changeLeader();
        cluster.run(3000);

        assertThat(cluster.map().shards()).hasSize(planned);
        assertThat(cluster.isReady()).isTrue();
        assertThat(cluster.leader().loop().state().settings()).contains(new ClusterSettings(shards, replicas));
    }

    @Test
    void groupingByNamesWaitsForALateNode() {
        StagedCluster cluster = StagedCluster.withoutAgents(ControlOptions.of(new ClusterSettings(1, 1))
                .withPolicies(new PoliciesBuilder().with(Grouping.NAMES).build()));
        cluster.addAgent("demo-shard-0-0", "i1", cluster.addNode());
        cluster.addAgent("demo-shard-1-0", "i1", cluster.addNode());
        cluster.run(3000);
        assertThat(cluster.leader().loop().overview(cluster.now()).text()).startsWith("1 of 2 nodes");

        cluster.addAgent("demo-shard-0-1", "i1", cluster.addNode());
        cluster.run(3000);

        assertThat(cluster.shard("s1").nodes().map(Node::agent)).containsExactly("demo-shard-0-0", "demo-shard-0-1");
    }

    @ParameterizedTest
    @CsvSource({"0, agent", "0, server", "0, network", "1, agent", "1, server", "1, network"})
    void aShardGetsItsSlotsEvenIfAnotherPrimaryIsAbsentMeanwhile(int replicas, String fault) {
        StagedCluster cluster = StagedCluster.unformed(2, replicas);
        assertThat(cluster.runUntil(() -> !cluster.map().shards().isEmpty(), 2500))
                .isTrue();
        FakeAgent absent = cluster.primaryOf("s1");
        FakeAgent slow = cluster.primaryOf("s2");
        IntStream.range(0, 3).forEach(attempt -> slow.scheduleReaction(CommandType.ASSIGN_SLOTS, Reaction.LOST));
        switch (fault) {
            case "agent" -> absent.process().pause(4000);
            case "server" -> cluster.hang(absent, true);
            default -> cluster.isolateFromCoordinators(absent);
        }
        cluster.run(4000);
        cluster.hang(absent, false);
        cluster.healNetwork();

        cluster.run(30_000);

        assertThat(cluster.acceptsWrites(slow)).as(cluster::trace).isTrue();
        assertThat(cluster.leader().loop().overview(cluster.now()).phase()).isEqualTo("active");
    }

    @Test
    void formedClusterIsLeftAlone() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        long version = cluster.map().version();
        long commands = countModifyingCommands(cluster);

        cluster.run(10_000);

        assertThat(cluster.map().version()).isEqualTo(version);
        assertThat(countModifyingCommands(cluster)).isEqualTo(commands);
        assertThat(cluster.leader().loop().overview(cluster.now()).phase()).isEqualTo("active");
    }

    private static long countModifyingCommands(StagedCluster cluster) {
        return cluster.effects(Effect.Send.class)
                .filter(send -> !(send.command().command() instanceof AgentCommand.Report))
                .count();
    }
}
