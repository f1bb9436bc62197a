package io.slotkeeper.coordinator.consensus;

import java.util.Objects;
import java.util.regex.Pattern;

/**
 * A voting member of the Raft group.
 *
 * <p>Ratis caches the first address that it learns for a name until the process exits. A coordinator that joins later
 * or changes its address therefore gets a name that has never been used with another address.
 *
 * @param name the name in the Raft log: the coordinator's ID, or {@code id@host_port}
 * @param address the Raft address as {@code host:port}
 */
public record Voter(String name, String address) {
    private static final Pattern ADDED = Pattern.compile("(.+)@[^@]+_\\d+");

    public Voter {
        Objects.requireNonNull(name);
        Objects.requireNonNull(address);
    }

    /** Creates the voter for a coordinator that joins an existing group. */
    public static Voter added(String id, String address) {
        // Ratis registers JMX beans under this name, so the name must not contain a colon.
        return new Voter(id + "@" + address.replace(':', '_'), address);
    }

    /** Returns the ID of the coordinator. */
    public String id() {
        return idOf(name);
    }

    static String idOf(String name) {
        var added = ADDED.matcher(name);
        return added.matches() ? added.group(1) : name;
    }

    /** Formats the voter as {@code name=address}. */
    String toText() {
        return name + "=" + address;
    }

    /** Parses the output of {@link #toText}. */
    static Voter ofText(String text) {
        int separator = text.lastIndexOf('=');
        if (separator < 1) {
            throw new IllegalArgumentException("'" + text + "' is not a voter in the form name=address");
        }
        return new Voter(text.substring(0, separator), text.substring(separator + 1));
    }
}
