package io.slotkeeper.core.raftlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.raftlog.SiteRecord.SiteActivated;
import io.slotkeeper.core.raftlog.SiteRecord.SiteDeclared;
import io.slotkeeper.core.raftlog.SiteRecord.SiteRetired;
import io.slotkeeper.core.raftlog.SiteRecord.StateCopied;
import io.slotkeeper.core.raftlog.Sites.Role;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** How the records move the active role between the coordinator groups of two sites. */
class SitesTest {
    private static final long PROMOTION = 2_000_000_000L;
    private static final ClusterState MAIN = withTwoSites(Samples.formed());
    private static final ClusterState STANDBY = Samples.after(ClusterState.initial(), copyOf(MAIN));
    private static final ClusterState PROMOTED = Samples.after(STANDBY, new SiteActivated(PROMOTION, Samples.AT));

    private static ClusterState withTwoSites(ClusterState state) {
        return Samples.after(state, new FeatureLevelRaised(4), new SiteDeclared("remote", true));
    }

    private static StateCopied copyOf(ClusterState state) {
        return new StateCopied(ByteBuffer.wrap(StateCopied.encode(state)), false);
    }

    @Test
    void aCopyDiffersOnlyInItsRole() {
        assertThat(STANDBY).isEqualTo(MAIN.withSites(MAIN.sites().withRole(Role.STANDBY)));
    }

    @Test
    void anActiveGroupFollowsOnlyALaterPromotion() {
        assertThat(copyOf(MAIN).applyTo(PROMOTED).rejection()).isPresent();
        assertThat(copyOf(STANDBY).applyTo(MAIN).rejection()).isPresent();
        assertThat(copyOf(MAIN).applyTo(MAIN).rejection()).isPresent();

        ClusterState returned = Samples.after(MAIN, copyOf(PROMOTED));

        assertThat(returned.sites().role()).isEqualTo(Role.STANDBY);
        assertThat(returned.map()).isEqualTo(PROMOTED.map());
    }

    @Test
    void aStandbyRefusesTheOlderStateOfADeposedLeader() {
        ClusterState current = Samples.after(STANDBY, copyOf(withTwoSites(Samples.electing())));

        assertThat(copyOf(MAIN).applyTo(current).rejection()).isPresent();
    }

    @Test
    void aPromotionOutnumbersWhatTheOtherSiteMayHaveDecidedSince() {
        ClusterState continued = withTwoSites(Samples.electing());

        assertThat(PROMOTED.generation()).isGreaterThan(continued.generation());
        assertThat(PROMOTED.map().version()).isGreaterThan(continued.map().version());
        assertThat(PROMOTED.nextElectionEpoch(Samples.s1())).isGreaterThan(continued.nextElectionEpoch(Samples.s1()));
    }

    @Test
    void aPromotionAbandonsElectionsAndOperations() {
        SiteActivated activation = new SiteActivated(PROMOTION, Samples.AT);

        assertThat(Samples.after(STANDBY, copyOf(withTwoSites(Samples.electing())), activation)
                        .elections())
                .isEmpty();
        assertThat(Samples.after(STANDBY, copyOf(withTwoSites(Samples.migrating())), activation)
                        .operations()
                        .hasLive())
                .isFalse();
    }

    @Test
    void onlyAnActiveGroupRetiresAndOnlyAnotherIsActivated() {
        assertThat(new SiteRetired(Samples.AT).applyTo(STANDBY).rejection()).isPresent();
        assertThat(new SiteActivated(PROMOTION + 1, Samples.AT)
                        .applyTo(PROMOTED)
                        .rejection())
                .isPresent();

        ClusterState retired = Samples.after(PROMOTED, new SiteRetired(Samples.AT));

        assertThat(retired.sites().role()).isEqualTo(Role.RETIRED);
        assertThat(Samples.after(retired, new SiteActivated(PROMOTION + 1, Samples.AT))
                        .sites()
                        .role())
                .isEqualTo(Role.ACTIVE);
    }
}
