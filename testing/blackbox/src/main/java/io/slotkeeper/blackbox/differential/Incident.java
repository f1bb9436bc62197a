package io.slotkeeper.blackbox.differential;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Something that happens to one shard, in the same way under every manager. {@link Incidents} lists them.
 *
 * @param settings the lines of {@code redis.conf} that differ from the defaults, besides the password
 */
public record Incident(
        String name, String summary, Set<Mode> modes, Set<Setup> setups, List<String> settings, List<Action> actions) {

    public enum Mode {
        GROUP,
        CLUSTER
    }

    /** How the installation differs from the usual one. */
    enum Setup {
        /** The servers were in use without the boot guard, and Slotkeeper adopts them. */
        ADOPTED,
        /** Servers and managers know each other by DNS names, where they support that. */
        HOST_NAMES,
        /** The application opens a connection for each write, through a load balancer that checks {@code role:master}. */
        LOAD_BALANCER,
        /** The shard is empty, and the application does not write until an action starts it. */
        IDLE,
        /** The cluster has a second shard. */
        TWO_SHARDS
    }

    static Incident incident(String name, String summary) {
        return new Incident(name, summary, EnumSet.allOf(Mode.class), Set.of(), List.of(), List.of());
    }

    Incident only(Mode mode) {
        return new Incident(name, summary, Set.of(mode), setups, settings, actions);
    }

    Incident given(Setup... given) {
        return new Incident(name, summary, modes, Set.of(given), settings, actions);
    }

    Incident with(String... lines) {
        return new Incident(name, summary, modes, setups, List.of(lines), actions);
    }

    Incident then(Action... next) {
        List<Action> all = Stream.concat(actions.stream(), Stream.of(next)).toList();
        return new Incident(name, summary, modes, setups, settings, all);
    }

    boolean has(Setup setup) {
        return setups.contains(setup);
    }
}
