package io.slotkeeper.coordinator.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.slotkeeper.bus.BusMember;
import io.slotkeeper.bus.MemberRegistry;
import io.slotkeeper.coordinator.membership.MemberStates.State;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MemberStatesTest {
    private static final BusMember AGENT = new BusMember("a1", BusMember.Role.AGENT, "");

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final MemberStates states = new MemberStates(registry);
    private final FakeMembership membership = new FakeMembership();

    @BeforeEach
    void follow() {
        states.follow(membership, new BusMember("c1", BusMember.Role.COORDINATOR, ""));
    }

    @Test
    void showsJoinsAndDepartures() {
        assertThat(states.ofAgent("a1")).isEqualTo(State.UNKNOWN);
        membership.joined.accept(AGENT);
        assertThat(states.ofAgent("a1")).isEqualTo(State.JOINED);
        membership.left.accept(AGENT);
        assertThat(states.ofAgent("a1")).isEqualTo(State.LEFT);
        assertThat(registry.scrape())
                .contains("slotkeeper_member_up{member=\"a1\",role=\"agent\"} 0")
                .contains("slotkeeper_member_up{member=\"c1\",role=\"coordinator\"} 1");
    }

    @Test
    void aRestartedAgentMayJoinBeforeItsPredecessorLeaves() {
        membership.joined.accept(AGENT);
        membership.joined.accept(AGENT);
        membership.left.accept(AGENT);
        assertThat(states.ofAgent("a1")).isEqualTo(State.JOINED);
    }

    @Test
    void dropsOnlyMembersThatHaveLeftAndAreNotExpected() {
        membership.joined.accept(AGENT);
        states.retain(Set.of(), Set.of());
        membership.left.accept(AGENT);
        states.retain(Set.of("a1"), Set.of());
        assertThat(states.ofAgent("a1")).isEqualTo(State.LEFT);
        states.retain(Set.of(), Set.of("a1"));
        assertThat(registry.scrape()).contains("c1").doesNotContain("a1");
    }

    private static final class FakeMembership implements MemberRegistry {
        Consumer<BusMember> joined;
        Consumer<BusMember> left;

        @Override
        public List<BusMember> members() {
            return List.of();
        }

        @Override
        public Set<String> seeds() {
            return Set.of();
        }

        @Override
        public void onJoined(Consumer<BusMember> listener) {
            joined = listener;
        }

        @Override
        public void onLeft(Consumer<BusMember> listener) {
            left = listener;
        }
    }
}
