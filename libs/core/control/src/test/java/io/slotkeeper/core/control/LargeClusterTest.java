package io.slotkeeper.core.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.detect.DetectionSettings;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.fixture.LargeCluster;
import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.observation.Introductions;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class LargeClusterTest {
    private static final int SHARDS_PER_TICK = DetectionSettings.defaults().shardsPerTick();

    /** Enough for a round of three ticks. */
    private static final int NODES = 2 * (2 * SHARDS_PER_TICK + 10);

    private final LargeCluster cluster = new LargeCluster(NODES);

    private Shard quietLastShard() {
        cluster.form();
        cluster.runFor(3 * IdleDetector.IDLE_AFTER_MILLIS);
        cluster.clearEffects();
        return cluster.loop().state().map().shard("s" + NODES / 2).orElseThrow();
    }

    @Test
    void formationTakesAFewSmallCommandsForEachNode() {
        cluster.form();

        assertThat(cluster.commands(AgentCommand.class).count()).isLessThan(10L * NODES);
        assertThat(cluster.effects(Effect.Propose.class).count()).isLessThan(2L * NODES);
        assertThat(cluster.commands(AgentCommand.Meet.class)
                        .mapToLong(meet -> meet.peers().size())
                        .sum())
                .isLessThan(4L * Introductions.MAX_PEERS_WHILE_FORMING * NODES);
    }

    @Test
    void agentsThatStartTogetherRegisterAFewAtATime() {
        cluster.runUntil(() -> cluster.loop().state().initialized());

        long proposals = cluster.reports()
                .map(report -> new ControlEvent.HeartbeatReceived(Heartbeat.of(FeatureLevel.LATEST, report)))
                .flatMap(event -> cluster.loop().step(event, cluster.now()).stream())
                .filter(Effect.Propose.class::isInstance)
                .count();

        assertThat(proposals).isBetween(1L, 16L);
    }

    @Test
    void aCrashInAQuietShardWaitsOnlyForOneCommit() {
        Shard shard = quietLastShard();

        cluster.crash(shard.primary());

        assertThat(cluster.runUntil(() ->
                        cluster.commands(AgentCommand.Promote.class).findAny().isPresent()))
                .isEqualTo(1);
        assertThat(cluster.commands(AgentCommand.Promote.class))
                .singleElement()
                .extracting(AgentCommand.Promote::otherShardsSlots)
                .isEqualTo(SlotSet.all().minus(shard.slots()));
    }

    @Test
    void aSilentPrimaryOfAQuietShardIsProbedOnTheNextTick() {
        Shard shard = quietLastShard();

        cluster.silence(shard.primary());

        assertThat(cluster.runUntil(
                        () -> cluster.effects(Effect.Probe.class).findAny().isPresent()))
                .isLessThanOrEqualTo(1100);
    }

    @Test
    void aTickChecksChangedShardsAndGivesEveryOtherShardItsTurn() {
        cluster.form();
        LoopContext context = new LoopContext(ControlOptions.of(new ClusterSettings(NODES / 2, 1)));
        context.replaceState(cluster.loop().state());
        ShardSweep sweep = new ShardSweep(context);
        assertThat(sweep.next()).as("a new leader").hasSize(NODES / 2);
        context.beginStep(new Moment(IdleDetector.IDLE_AFTER_MILLIS * 1_000_000, 0));
        assertThat(sweep.next()).as("silent agents").hasSize(NODES / 2);
        while (sweep.isRoundOpen()) {
            sweep.next();
        }
        cluster.reports().forEach(report -> context.detector().onReport(report, context.now()));
        Shard changed = context.state().map().shard("s1").orElseThrow();
        sweep.markDirty(changed);

        Set<Shard> checked = new HashSet<>();
        do {
            Collection<Shard> due = sweep.next();
            assertThat(due).contains(changed).hasSizeLessThanOrEqualTo(SHARDS_PER_TICK + 1);
            checked.addAll(due);
        } while (sweep.isRoundOpen());

        assertThat(checked).hasSize(NODES / 2);
    }
}
