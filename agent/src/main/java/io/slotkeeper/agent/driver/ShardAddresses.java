package io.slotkeeper.agent.driver;

import io.slotkeeper.bus.HostNames;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.protocol.ShardHosts;
import java.util.Optional;

/**
 * Keeps the host names of the node's shard resolved, and translates between them and IP addresses.
 *
 * <p>A replica that follows a name blocks on {@code getaddrinfo} whenever it reconnects, which is exactly when its primary has failed.
 * {@code REPLICAOF} therefore gets an IP address. The agent still reports the name, by which the coordinators know the primary. Runs
 * on the agent's event loop.
 */
public final class ShardAddresses {
    private final HostNames names;
    private ShardHosts shard = ShardHosts.NONE;
    private Optional<Translation> followed = Optional.empty();

    private record Translation(Address numeric, Address named) {}

    public ShardAddresses(HostNames names) {
        this.names = names;
    }

    public void onHosts(ShardHosts hosts) {
        shard = hosts;
        refresh();
    }

    /** Keeps the names in use. Call it periodically. */
    public void refresh() {
        shard.hosts().forEach(names::known);
    }

    /** Records the address that the node is told to follow in place of a name. */
    public void onFollow(Address numeric, Address named) {
        followed = Optional.of(new Translation(numeric, named));
    }

    /**
     * Returns the address by which the coordinators know a replica's primary. The translation is kept when the name moves, because
     * the replica still has the data of that primary.
     *
     * @param upstream the {@code master_host} and {@code master_port} of the replica
     */
    public Address nameOf(Address upstream) {
        if (!HostNames.isAddress(upstream.host()) || shard.servers().contains(upstream)) {
            return upstream;
        }
        Optional<Address> kept =
                followed.filter(last -> last.numeric().equals(upstream)).map(Translation::named);
        if (kept.filter(shard.servers()::contains).isPresent()) {
            return kept.get();
        }
        Optional<Address> member = shard.servers().stream()
                .filter(server -> server.port() == upstream.port() && resolvesTo(server.host(), upstream.host()))
                .findFirst();
        member.ifPresent(named -> onFollow(upstream, named));
        return member.or(() -> kept).orElse(upstream);
    }

    /**
     * Returns whether the replica needs the current IP address of its primary. That is so if it follows a name, or if it has lost its
     * link and the name has moved.
     */
    public boolean isOutdated(Address upstream, boolean linkUp) {
        String name = nameOf(upstream).host();
        if (HostNames.isAddress(name) || names.known(name).isEmpty()) {
            return false;
        }
        return !HostNames.isAddress(upstream.host()) || (!linkUp && !resolvesTo(name, upstream.host()));
    }

    private boolean resolvesTo(String name, String ip) {
        return names.known(name).containsAll(names.known(ip));
    }
}
