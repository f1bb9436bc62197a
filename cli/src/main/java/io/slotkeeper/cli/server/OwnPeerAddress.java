package io.slotkeeper.cli.server;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Compares a coordinator's {@code --host} with its own entry in {@code --peers}. Host names are not resolved, because a
 * configuration may be checked on another machine, and a pod's name may not resolve yet.
 */
final class OwnPeerAddress {

    private static final Pattern IPV4 = Pattern.compile("\\d+(\\.\\d+){3}");
    private static final String ANY_ADDRESS = "0.0.0.0";

    private OwnPeerAddress() {}

    /** Returns a message if the two are different IPv4 addresses, or if the host belongs to another coordinator. */
    static Optional<String> contradiction(String id, String host, Map<String, String> peers) {
        String own = host(peers.get(id));
        String configured = withoutBrackets(host);
        if (own.equalsIgnoreCase(configured) || configured.equals(ANY_ADDRESS)) {
            return Optional.empty();
        }
        boolean bothNumeric =
                IPV4.matcher(own).matches() && IPV4.matcher(configured).matches();
        boolean ofAnother = peers.values().stream().anyMatch(peer -> host(peer).equalsIgnoreCase(configured));
        return bothNumeric || ofAnother
                ? Optional.of("--host is " + host + ", but --peers lists " + id + " at " + peers.get(id)
                        + ". Use the same address in both, or correct --id.")
                : Optional.empty();
    }

    /** Returns the port of a valid {@code HOST:PORT}. */
    static int port(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1).strip());
    }

    private static String host(String address) {
        return withoutBrackets(address.substring(0, address.lastIndexOf(':')));
    }

    private static String withoutBrackets(String host) {
        return host.replace("[", "").replace("]", "");
    }
}
