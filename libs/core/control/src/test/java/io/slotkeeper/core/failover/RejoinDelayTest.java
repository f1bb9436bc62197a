package io.slotkeeper.core.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.LargeCluster;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.NodeCondition;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RejoinDelayTest {
    private final LargeCluster cluster = new LargeCluster(6) {
        @Override
        protected Heartbeat heartbeat(AgentReport report) {
            NodeCondition condition = NodeCondition.of(
                    report.identity().name(),
                    report.identity().instance(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
            return new Heartbeat(
                    FeatureLevel.LATEST,
                    report,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(condition.withLostWrites(List.of())),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
        }
    };

    /** The former primary may restart before the next tick or heartbeat, and would then sync at once. */
    @ParameterizedTest
    @ValueSource(ints = {10, 40, 70})
    void theSuccessorDelaysItsSyncsAsSoonAsItIsActive(int millisAfterATick) {
        cluster.form();
        cluster.runFor(5000);
        cluster.runUntil(() -> cluster.now().nanos() / 1_000_000 % 100 == millisAfterATick);
        Shard before = shard();

        cluster.crash(before.primary());
        cluster.runUntil(
                () -> shard().state() == ShardState.ACTIVE && !shard().primary().equals(before.primary()));

        assertThat(cluster.effects(Effect.Send.class))
                .filteredOn(send -> send.command().command().equals(new AgentCommand.DelaySyncs(true)))
                .extracting(Effect.Send::agent)
                .containsExactly(shard().primary().agent());
    }

    private Shard shard() {
        return cluster.loop().state().map().shard("s1").orElseThrow();
    }
}
