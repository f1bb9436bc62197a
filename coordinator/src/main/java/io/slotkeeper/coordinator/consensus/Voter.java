package io.slotkeeper.coordinator.consensus;

import java.net.InetSocketAddress;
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

    /** Returns the host of {@code host:port}, as it is written in a URL. */
    public static String hostOf(String address) {
        return address.substring(0, address.lastIndexOf(':'));
    }

    static int portOf(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    /** Checks whether two addresses refer to the same endpoint. Performs DNS lookups. A host that cannot be resolved counts as equal to any host. */
    public static boolean isSameAddress(String one, String other) {
        if (one.equals(other)) {
            return true;
        }
        InetSocketAddress first = resolve(one);
        InetSocketAddress second = resolve(other);
        return first.getPort() == second.getPort()
                && (first.isUnresolved() || second.isUnresolved() || first.equals(second));
    }

    private static InetSocketAddress resolve(String address) {
        return new InetSocketAddress(hostOf(address).replaceAll("[\\[\\]]", ""), portOf(address));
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
