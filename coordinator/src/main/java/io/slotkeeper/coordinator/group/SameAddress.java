package io.slotkeeper.coordinator.group;

import java.net.InetSocketAddress;

/**
 * Checks whether two {@code host:port} strings refer to the same endpoint. Performs DNS lookups. A host that cannot be
 * resolved counts as equal to any host.
 */
final class SameAddress {
    private SameAddress() {}

    static boolean of(String one, String other) {
        if (one.equals(other)) {
            return true;
        }
        InetSocketAddress first = resolved(one);
        InetSocketAddress second = resolved(other);
        return first.getPort() == second.getPort()
                && (first.isUnresolved() || second.isUnresolved() || first.equals(second));
    }

    private static InetSocketAddress resolved(String address) {
        int colon = address.lastIndexOf(':');
        String host = address.substring(0, colon).replaceAll("[\\[\\]]", "");
        return new InetSocketAddress(host, Integer.parseInt(address.substring(colon + 1)));
    }
}
