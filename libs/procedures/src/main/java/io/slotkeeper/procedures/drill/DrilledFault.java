package io.slotkeeper.procedures.drill;

import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * The faults that {@code slotkeeper drill} injects. Each has a bound: the longest write outage that the fault should
 * cause with default settings, on a machine with spare CPU.
 */
public enum DrilledFault {
    CRASH_PRIMARY("crash", Role.PRIMARY, "kill -9 of the primary's process", Duration.ofSeconds(1)),
    HANG_PRIMARY("hang", Role.PRIMARY, "SIGSTOP of the primary's process", Duration.ofSeconds(4)),
    CRASH_REPLICA("crash", Role.REPLICA, "kill -9 of a replica's process", Duration.ofSeconds(1)),
    HANG_REPLICA("hang", Role.REPLICA, "SIGSTOP of a replica's process", Duration.ofSeconds(1)),
    SWITCHOVER("switchover", Role.SHARD, "planned switchover to a replica", Duration.ofSeconds(1)),
    /** Needs the same permission as a switchover, but {@link LostWritesDrill} injects it. */
    LOSE_WRITES(
            "switchover", Role.SHARD, "failover to a paused replica, then lost-writes apply", Duration.ofSeconds(4)),
    KILL_AGENT("kill-agent", Role.PRIMARY, "kill of the primary's agent", Duration.ofSeconds(1)),
    HAND_OVER_LEADER("hand-over", Role.LEADER, "leadership transfer to another coordinator", Duration.ofSeconds(1)),
    KILL_LEADER("kill-leader", Role.LEADER, "kill of the leader coordinator", Duration.ofSeconds(1));

    /** The target of a fault. */
    enum Role {
        PRIMARY,
        REPLICA,
        SHARD,
        LEADER
    }

    private final String apiName;
    private final Role role;
    private final String text;
    private final Duration bound;

    DrilledFault(String apiName, Role role, String text, Duration bound) {
        this.apiName = apiName;
        this.role = role;
        this.text = text;
        this.bound = bound;
    }

    /** Looks up a fault by its command-line name. */
    public static Optional<DrilledFault> of(String label) {
        return Arrays.stream(values())
                .filter(fault -> fault.label().equals(label))
                .findFirst();
    }

    /** Returns the name on the command line. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the name in the REST API. */
    String apiName() {
        return apiName;
    }

    Role role() {
        return role;
    }

    /** Returns a short description. */
    public String text() {
        return text;
    }

    /** Returns the default bound. */
    Duration bound() {
        return bound;
    }

    /** Returns whether the fault makes another node the primary. */
    boolean promotes() {
        return this == CRASH_PRIMARY || this == HANG_PRIMARY || this == SWITCHOVER || this == LOSE_WRITES;
    }

    /** Returns whether the fault may lose acknowledged writes, because Redis replicates asynchronously. */
    boolean mayLoseWrites() {
        return this == CRASH_PRIMARY || this == HANG_PRIMARY;
    }

    /** Returns whether the fault lasts for {@code --hang-for}. */
    boolean hasDuration() {
        return apiName.equals("hang");
    }
}
