package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.core.overview.MapStanding;
import io.slotkeeper.resp.Reply;
import java.util.Set;

/**
 * Refuses the commands of one client that would reveal a withheld part of the map; see {@link MapStanding}.
 *
 * <pre>
 * HELLO, AUTH, PING, (P)SUBSCRIBE, SENTINEL MASTERS   while nothing is left to serve
 * SENTINEL with the name of a shard                   while that shard is withheld
 * CLUSTER                                             while the map is withheld as a whole
 * </pre>
 *
 * <p>Most clients try their next address after an error. Lettuce does so only if its handshake fails, and the handshake
 * names no group. If Lettuce asks for an outdated group while others are served, its host's next handshake fails.
 */
final class MapGate {
    /** redis-py tries the next Sentinel only after a connection error, and counts {@code LOADING} as one. */
    static final Reply REFUSAL = Reply.error("LOADING " + MapStanding.REFUSAL);

    private static final Set<String> LOOKUPS =
            Set.of("get-master-addr-by-name", "get-primary-addr-by-name", "master", "primary", "replicas", "slaves");

    private final String host;
    private final SessionBackend backend;
    private boolean firstCommand = true;
    private boolean lettuce;

    MapGate(String host, SessionBackend backend) {
        this.host = host;
        this.backend = backend;
    }

    /** Returns whether a command that clients and load balancers use to test a connection must fail. */
    boolean refusesHandshake(TopologyCommand command) {
        boolean opens = firstCommand;
        firstCommand = false;
        String name = command.keyword(0);
        boolean probes = name.equals("hello") || name.equals("auth") || name.equals("ping");
        return probes && (!backend.standing().acceptsClients() || (opens && backend.takeHandshakeRefusal(host)));
    }

    /** Returns whether a command of an authenticated client must fail. */
    boolean refuses(TopologyCommand command) {
        MapStanding standing = backend.standing();
        return switch (command.keyword(0)) {
            case "client" -> {
                lettuce |= command.keyword(2).equals("lib-name")
                        && command.keyword(3).startsWith("lettuce");
                yield false;
            }
            case "subscribe", "psubscribe" -> !standing.acceptsClients();
            case "cluster" -> !standing.servesMap() && !command.keyword(1).equals("keyslot");
            case "sentinel" -> refusesSentinel(command, standing);
            default -> false;
        };
    }

    private boolean refusesSentinel(TopologyCommand command, MapStanding standing) {
        String subcommand = command.keyword(1);
        if (subcommand.equals("masters") || subcommand.equals("primaries")) {
            return !standing.acceptsClients();
        }
        if (!LOOKUPS.contains(subcommand) || command.words().size() != 3) {
            return false;
        }
        String shard = command.words().get(2);
        if (lettuce && standing.acceptsClients() && standing.outdated().contains(shard)) {
            backend.refuseNextHandshake(host);
        }
        return !standing.serves(shard);
    }
}
