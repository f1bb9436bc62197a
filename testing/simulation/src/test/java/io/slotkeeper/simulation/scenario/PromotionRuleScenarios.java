package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

/** Scenarios of {@link FlawTest} in which a member of the in-sync set lacks confirmed writes, so that the shard must wait. */
final class PromotionRuleScenarios {
    private PromotionRuleScenarios() {}

    /** The replica a3 has left the set, catches up, and answers {@code WAIT} in place of a2. */
    static void formerMemberStandsIn(FlawFixture fixture) {
        ConfirmedCluster shard = fixture.confirmed(ConfirmedSetup.PLAIN);
        dropAndResume(shard);
        loseAllButLaggingMember(shard);
    }

    /** The replica a3 has just joined again, so some clients still wait for one replica only. */
    static void clientUsesReplacedAcks(FlawFixture fixture) {
        ConfirmedCluster shard = fixture.confirmed(ConfirmedSetup.PLAIN);
        dropAndResume(shard);
        shard.awaitAcks(2);
        loseAllButLaggingMember(shard);
    }

    /** The foreign replica and a3 together answer {@code WAIT 2}. */
    static void foreignReplicaStandsIn(FlawFixture fixture) {
        loseAllButLaggingMember(fixture.confirmed(new ConfirmedSetup("", 0, 200, true, true, false)));
    }

    private static void dropAndResume(ConfirmedCluster shard) {
        shard.stall("a3", true);
        shard.awaitAcks(1);
        shard.stall("a3", false);
    }

    private static void loseAllButLaggingMember(ConfirmedCluster shard) {
        shard.stall("a2", true);
        shard.run(200);
        shard.cluster.redis().crash(shard.agent("a3").node());
        shard.crash("a1");
        FlawFixture.settle(shard.cluster);
        assertThat(shard.isServing()).isFalse();
        assertThat(shard.codes()).contains("CONFIRMED_WRITES_AT_RISK");
    }
}
