package io.slotkeeper.cli.setup.inventory;

import io.slotkeeper.procedures.redis.NodeAddress;
import java.net.URI;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * A valid inventory.
 *
 * @param text the file's content, which each bundle carries
 * @param name the name that the status shows, and that {@code --installation} selects
 * @param server {@code redis} or {@code valkey}, which is also the user of a new server
 * @param coordinators those of both sites
 * @param standbyZone the zone of the second site
 * @param drain whether the hosts switch over before a server stops, for which they hold an admin token
 * @param tokens the API tokens, including the built-in ones
 * @param sentinels the Sentinels that groups come from, by group
 * @param coordinatorSettings the lines of {@code coordinator.yaml} that come from the inventory, such as the size of the cluster
 * @param agentSettings further lines of {@code agent.yaml}
 */
public record Inventory(
        String text,
        Optional<String> name,
        Namespace namespace,
        String server,
        List<Host> hosts,
        List<Host> coordinators,
        Optional<String> standbyZone,
        List<InventoryNode> nodes,
        boolean drain,
        List<Token> tokens,
        Topology topology,
        Map<String, Sentinels> sentinels,
        Optional<Backups> backups,
        Map<String, String> coordinatorSettings,
        Map<String, String> agentSettings) {

    /** An API token, whose role is {@code admin} or {@code read}. */
    public record Token(String name, String role, Optional<String> group) {
        public String file() {
            return name + "-token";
        }
    }

    /**
     * The coordinators' ports for Sentinel and Redis Cluster clients.
     *
     * @param port empty if each host chooses it
     * @param anonymous whether clients may read the topology without a password
     */
    public record Topology(OptionalInt port, OptionalInt tlsPort, boolean anonymous) {}

    /**
     * The Sentinels of a group.
     *
     * @param passwordFile the name of the secret
     * @param settings the values for {@code SENTINEL SET} when they get the group back
     */
    public record Sentinels(
            List<NodeAddress> addresses,
            Optional<String> user,
            Optional<String> passwordFile,
            Map<String, String> settings) {}

    /**
     * The schedule of backups.
     *
     * @param host a coordinator's host, which has the passwords of all servers
     * @param to a directory or an S3 prefix, in which each group gets a folder
     * @param everyHours a divisor of 24
     * @param at the local time of one backup of each day
     * @param settings the further settings of {@code slotkeeper backup}, including the retention
     */
    public record Backups(Host host, String to, int everyHours, LocalTime at, Map<String, String> settings) {}

    public boolean hasCoordinator(Host host) {
        return coordinators.contains(host);
    }

    /** Returns whether a host is in the second site. */
    public boolean isStandby(Host host) {
        return standbyZone.filter(host.zone()::equals).isPresent();
    }

    /** Returns the coordinators of a host's site, which form one Raft group. */
    public List<Host> coordinatorsBeside(Host host) {
        return coordinators.stream()
                .filter(other -> isStandby(other) == isStandby(host))
                .toList();
    }

    public List<InventoryNode> nodesOn(Host host) {
        return nodes.stream().filter(node -> node.host().equals(host)).toList();
    }

    public List<URI> coordinatorUrls() {
        return urlsOf(coordinators);
    }

    public List<URI> urlsOf(List<Host> some) {
        return some.stream()
                .map(host -> URI.create("https://" + host.endpoint(namespace.port(Port.API))))
                .toList();
    }

    /** Returns the names of the servers' passwords. */
    public List<String> passwordFiles() {
        return nodes.stream()
                .flatMap(node -> node.access().passwordFile().stream())
                .distinct()
                .toList();
    }

    /** Returns the names of the passwords that clients send to the topology port. */
    public List<String> topologyPasswordFiles() {
        return Stream.concat(
                        passwordFiles().stream(),
                        sentinels.values().stream().flatMap(set -> set.passwordFile().stream()))
                .distinct()
                .toList();
    }
}
