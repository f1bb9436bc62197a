package io.slotkeeper.core.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HostBudgetTest {
    private static final long SECOND = 1_000_000_000;

    private final HostBudget budget = new HostBudget();

    @Test
    void aHostWithFewServersKeepsTheDefaultLease() {
        budget.setServers(6);
        report(6, 0, 0);

        assertThat(budget.minMillis("a0")).isLessThanOrEqualTo(150);
        assertThat(budget.slowdown()).isOne();
    }

    @Test
    void aBusyServerAmongIdleOnesGetsAShorterTimerOnceTheCountHasSettled() {
        budget.setServers(200);
        report(200, 0, 0);
        report(10, 40, SECOND);
        assertThat(budget.minMillis("a0")).isEqualTo(8000);

        report(10, 40, 5 * SECOND);
        assertThat(budget.minMillis("a0")).isEqualTo(1800);
        assertThat(budget.minMillis("a10")).isEqualTo(8000);
    }

    @Test
    void theTimersOfManyBusyServersAreBounded() {
        budget.setServers(200);
        report(200, 0, 0);
        report(200, 40, SECOND);
        report(200, 80, 5 * SECOND);

        assertThat(budget.minMillis("a0")).isEqualTo(2400);
        assertThat(budget.slowdown()).isEqualTo(4);
    }

    @Test
    void agentsAreQuietOnlyOnACrowdedHostThatHasJustSentAHeartbeat() {
        budget.setServers(25);
        report(2, 0, 0);
        report(1, 40, SECOND);
        budget.onHeartbeatSent(SECOND);
        assertThat(budget.quietMillis("a1", SECOND)).isZero();

        budget.setServers(26);
        assertThat(budget.quietMillis("a0", SECOND)).isEqualTo(1200);
        assertThat(budget.quietMillis("a1", SECOND)).isEqualTo(2400);
        assertThat(budget.quietMillis("a1", SECOND + SECOND / 5)).isZero();
    }

    @Test
    void replicationPingsDoNotKeepAServerBusy() {
        budget.setServers(100);
        report(100, 0, 0);
        report(100, 40, SECOND);
        report(100, 54, 30 * SECOND);
        assertThat(budget.minMillis("a0")).isEqualTo(1800);

        report(100, 68, 32 * SECOND);
        assertThat(budget.minMillis("a0")).isEqualTo(7500);
    }

    @Test
    void aRemovedServerNoLongerCounts() {
        budget.setServers(2);
        report(2, 0, 0);
        report(2, 40, SECOND);

        budget.remove("a1");

        assertThat(budget.minMillis("a0")).isEqualTo(6);
    }

    private void report(int servers, long offset, long now) {
        IntStream.range(0, servers).forEach(i -> budget.onOffset("a" + i, offset, now));
    }
}
