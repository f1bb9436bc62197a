package io.slotkeeper.blackbox.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LedgerTest {
    private final Ledger ledger = new Ledger(Set.of("stored"), Set.of("deleted"), Set.of("detached"));

    @Test
    void aDetachedKeyMayStayOnTheReplica() {
        assertThat(lostKeys(Set.of("stored"), Set.of("detached", "deleted"))).isZero();
        assertThat(lostKeys(Set.of("stored"), Set.of("stored"))).isOne();
    }

    @Test
    void aStoredKeyMustBeOnTheServingPrimary() {
        assertThat(lostKeys(Set.of(), Set.of("stored", "detached"))).isOne();
    }

    @Test
    void aDeletedKeyMustNotReturn() {
        assertThat(lostKeys(Set.of("stored", "deleted"), Set.of("detached"))).isOne();
    }

    @Test
    void dataThatWaitsForTheOperatorIsNotLost() {
        List<Set<String>> servers = List.of(Set.of("stored"), Set.of("detached", "deleted"));
        assertThat(ledger.lostKeys(servers, servers)).isZero();
    }

    private long lostKeys(Set<String> primary, Set<String> replica) {
        return ledger.lostKeys(List.of(primary), List.of(primary, replica));
    }
}
