package io.slotkeeper.procedures.sentinel;

import io.slotkeeper.procedures.redis.NodeAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and compares addresses. Sentinels usually know a server by its IP address, and agents may use its name. */
public final class Addresses {
    private static final Pattern FORMAT = Pattern.compile("(?:\\[([\\w:.%]+)]|([\\w.:%-]+)):(\\d{1,5})");
    private static final int MAX_PORT = 65_535;

    private Addresses() {}

    /** Parses {@code HOST:PORT}. An IPv6 address may be in brackets. Returns empty for any other text. */
    public static Optional<NodeAddress> parse(String text) {
        Matcher parts = FORMAT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int port = Integer.parseInt(parts.group(3));
        String host = parts.group(1) != null ? parts.group(1) : parts.group(2);
        return port >= 1 && port <= MAX_PORT ? Optional.of(new NodeAddress(host, port)) : Optional.empty();
    }

    public static boolean areSame(NodeAddress one, NodeAddress other) {
        return one.port() == other.port()
                && (one.host().equals(other.host()) || !Collections.disjoint(resolve(one), resolve(other)));
    }

    /** Returns the IP addresses of the host; empty if this machine cannot resolve it. */
    static List<String> resolve(NodeAddress address) {
        try {
            return Arrays.stream(InetAddress.getAllByName(address.host()))
                    .map(InetAddress::getHostAddress)
                    .toList();
        } catch (UnknownHostException e) {
            return List.of();
        }
    }
}
