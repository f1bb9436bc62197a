package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.ContactLoss;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests lease timers. The simulator checks after every step that no two nodes accept writes. */
class LeaseTimerScenarioTest {
    private static final String SHARD = "s1";

    private final StagedCluster cluster = settled(StagedCluster.formed(1, 2));
    private final FakeAgent primary = cluster.primaryOf(SHARD);
    private final List<FakeAgent> replicas = cluster.replicasOf(SHARD);

    private static StagedCluster settled(StagedCluster cluster) {
        cluster.run(3000);
        return cluster;
    }

    /** What has happened to an agent. */
    enum Absence {
        NONE,
        DEAD,
        FROZEN,
        RESTARTED;

        void applyTo(FakeAgent agent) {
            switch (this) {
                case NONE -> {}
                case DEAD -> agent.stop();
                case FROZEN -> agent.process().pause(60_000);
                case RESTARTED -> agent.restart();
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aSilentHostIsReplacedWithin300MillisecondsWhateverItsAgentDoes(Absence absence) {
        absence.applyTo(primary);
        cluster.isolate(primary);

        assertThat(cluster.runUntil(this::isReplaced, 300)).as(cluster::trace).isTrue();
        cluster.run(20_000);
        assertThat(cluster.acceptsWrites(primary)).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void oneHolderIsEnough(Absence absence) {
        absence.applyTo(replicas.get(0));
        cluster.run(3000);
        primary.stop();
        cluster.isolate(primary);

        assertThat(cluster.runUntil(this::isReplaced, 5000)).as(cluster::trace).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHostThatHasRebootedIsFencedWhileThePromotionIsDelayed(boolean empty) {
        primary.stop();
        cluster.isolate(primary);
        cluster.delayNext(CommandType.PROMOTE, 1950);
        cluster.restartUnnoticed(primary, empty);
        primary.restart();
        cluster.run(800);
        cluster.healNetwork();

        assertThat(cluster.runUntil(this::isReplaced, 5000)).as(cluster::trace).isTrue();
        assertThat(cluster.acceptsWrites(primary)).isFalse();
    }

    @Test
    void withoutATimerOnlyTheOperatorReplacesASilentPrimary() {
        replicas.forEach(FakeAgent::stop);
        primary.stop();
        cluster.isolate(primary);
        replicas.forEach(FakeAgent::restart);

        assertThat(cluster.runUntil(this::isReplaced, 10_000)).isFalse();
        assertThat(cluster.log().state().history())
                .extracting(HistoryEntry::code)
                .contains("NO_LEASE_TIMER");
        assertThat(failOver(false)).isInstanceOf(Result.Refused.class);

        cluster.crash(primary);
        failOver(true);
        assertThat(isReplaced()).isTrue();
    }

    @Test
    void aLostHolderOnlyDelaysWritesAndIsAdmittedAgain() {
        cluster.isolate(replicas.get(0));
        assertThat(longestDelayMillis(10_000)).isBetween(1L, 600L);
        assertThat(joining()).containsExactly(replicas.get(0).node().id());

        cluster.network().heal();
        assertThat(longestDelayMillis(5000)).isZero();
        assertThat(joining()).isEmpty();
    }

    /** The agent of the crashed replica still holds a timer, but the only candidate has no part in the lease. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theStatusAdvisesAForcedFailoverIfAHostIsLostBeforeItsOnlyReplicaIsAdmitted(boolean formerStandby) {
        FakeAgent candidate = replicas.get(0);
        cluster.crash(replicas.get(1));
        if (formerStandby) {
            candidate.priority(0);
            cluster.run(3000);
            candidate.priority(100);
            assertThat(cluster.runUntil(() -> !joining().isEmpty(), 5000)).isTrue();
        } else {
            candidate.stop();
            cluster.run(3000);
            candidate.restart();
        }
        primary.stop();
        cluster.isolate(primary);
        cluster.crash(primary);

        assertThat(cluster.runUntil(this::isReplaced, 10_000)).isFalse();
        assertThat(cluster.leader().loop().overview(cluster.leader().now()).text())
                .contains("no replica can be promoted", "run `slotkeeper failover s1 --force`");

        failOver(true);
        assertThat(cluster.primaryOf(SHARD)).isEqualTo(candidate);
        assertThat(cluster.acceptsWrites(candidate)).isTrue();
    }

    @Test
    void aDroppedHolderDoesNotJustifyAFailover() {
        replicas.forEach(replica -> cluster.network().cutBothWays(replica.name(), primary.name()));
        cluster.run(3000);
        assertThat(cluster.acceptsWrites(primary)).isTrue();

        cluster.isolate(primary);

        assertThat(cluster.runUntil(this::isReplaced, 10_000)).isFalse();
        assertThat(cluster.acceptsWrites(primary)).isTrue();
    }

    @Test
    void aLateRenewalNeedsNoLeaderAndLengthensTheTimer() {
        cluster.stopCoordinators();
        cluster.run(3000);

        replicas.get(0).process().pause(300);
        assertThat(longestDelayMillis(3000)).isBetween(1L, 500L);
        replicas.get(0).process().pause(200);
        assertThat(longestDelayMillis(3000)).isZero();
    }

    @Test
    void theStallGuardFollowsTheShortestTimer() {
        replicas.get(0).process().pause(300);
        cluster.run(2000);
        assertThat(grantedTimerMillis()).isEqualTo(ControlOptions.DEFAULT_LEASE_MILLIS);

        replicas.get(1).process().pause(300);
        cluster.run(2000);
        assertThat(grantedTimerMillis()).isEqualTo(2 * ControlOptions.DEFAULT_LEASE_MILLIS);
    }

    private long grantedTimerMillis() {
        return cluster.effects(Effect.Grant.class)
                .flatMap(effect -> effect.grant().timers().stream())
                .reduce((earlier, later) -> later)
                .orElseThrow()
                .millis();
    }

    @Test
    void theLeaderEndsThePauseOfAPrimaryWithoutAnAgent() {
        primary.stop();
        cluster.run(3000);

        replicas.get(0).process().pause(300);
        assertThat(longestDelayMillis(5000)).isBetween(1L, 1200L);
        assertThat(joining()).hasSize(2);

        primary.restart();
        assertThat(longestDelayMillis(5000)).isZero();
        assertThat(joining()).isEmpty();
    }

    @Test
    void theLeaderEndsThePauseOfAPrimaryThatItsAgentCannotReach() {
        primary.loseContact(ContactLoss.REFUSED);
        cluster.run(3000);

        replicas.get(0).process().pause(300);

        assertThat(longestDelayMillis(5000)).isBetween(1L, 1500L);
    }

    @Test
    void aPrimaryThatRefusesTimersKeepsServingWithAWarning() {
        primary.node().refusesTimers = true;

        assertThat(longestDelayMillis(8000)).isZero();
        assertThat(cluster.log().state().history())
                .extracting(HistoryEntry::code)
                .contains("LEASE_TIMER_REFUSED");
    }

    @Test
    void aBriefCutCausesNoFailover() {
        cluster.isolate(primary);
        cluster.run(100);
        cluster.network().heal();

        assertThat(cluster.runUntil(this::isReplaced, 5000)).isFalse();
        assertThat(cluster.acceptsWrites(primary)).isTrue();
    }

    private PromotionResult failOver(boolean force) {
        long request = cluster.request(new PromotionRequest(
                ElectionKind.FAILOVER,
                SHARD,
                Optional.empty(),
                PromotionRequest.DEFAULT_TIMEOUT_MILLIS,
                false,
                Optional.empty(),
                force));
        cluster.run(3000);
        return cluster.answer(request).orElseThrow();
    }

    /** Runs the cluster, and asserts that the primary is never fenced. */
    private long longestDelayMillis(long millis) {
        long longest = 0;
        long current = 0;
        for (long elapsed = 0; elapsed < millis; elapsed += 5) {
            cluster.run(5);
            assertThat(primary.node().isFenced()).as(cluster::trace).isFalse();
            current = cluster.acceptsWrites(primary) ? 0 : current + 5;
            longest = Math.max(longest, current);
        }
        return longest;
    }

    private Set<NodeId> joining() {
        return cluster.log().state().membership().joining();
    }

    private boolean isReplaced() {
        return replicas.stream().anyMatch(cluster::acceptsWrites);
    }
}
