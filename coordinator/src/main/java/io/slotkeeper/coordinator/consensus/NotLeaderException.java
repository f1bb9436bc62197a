package io.slotkeeper.coordinator.consensus;

import java.util.Optional;

/**
 * Signals that a proposal was definitely not committed, because this coordinator is not the leader. Retry on the
 * leader.
 */
public final class NotLeaderException extends RuntimeException {
    private final transient Optional<String> leader;

    public NotLeaderException(Optional<String> leader) {
        super("this coordinator is not the leader; "
                + leader.map(l -> "ask " + l).orElse("no leader is known yet"));
        this.leader = leader;
    }

    /** Returns the ID of the leader, if known. */
    public Optional<String> leader() {
        return leader;
    }
}
