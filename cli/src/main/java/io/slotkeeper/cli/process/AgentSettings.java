package io.slotkeeper.cli.process;

import io.slotkeeper.agent.AgentEndpoints;
import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.LostWritesOptions;
import io.slotkeeper.agent.OutsideAddress;
import io.slotkeeper.agent.RoleHook;
import io.slotkeeper.agent.node.AgentTiming;
import io.slotkeeper.agent.node.Announce;
import io.slotkeeper.agent.node.Credentials;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RedisTls;
import io.slotkeeper.agent.node.RenamedCommands;
import io.slotkeeper.agent.node.Secret;
import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.bus.access.ClusterIdentity;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.core.protocol.DrillPermission;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The settings of an agent, as parsed from its flags.
 *
 * @param name the agent's stable name
 * @param membership how the agent joins the coordinators
 * @param node the Redis node that the agent manages
 * @param zone the failure domain; empty if unknown
 * @param ports the ports that the agent listens on
 * @param access the tokens and TLS settings of the metrics endpoint
 * @param hangTimeouts the timeouts for unanswered probes
 * @param drills which faults the agent may inject
 * @param group the group of a server without cluster mode; if empty, the agent detects the server's mode
 * @param roleHook the program to run when the node's role changes
 * @param priority the promotion priority; if empty, the server's {@code replica-priority}
 * @param renamed the commands that have other names on the servers
 * @param lostWrites where and how much to save of the writes that a failover loses
 */
public record AgentSettings(
        String name,
        JoinSettings membership,
        Node node,
        String zone,
        Ports ports,
        AccessOptions access,
        HangTimeouts hangTimeouts,
        DrillPermission drills,
        Optional<String> group,
        Optional<RoleHook> roleHook,
        OptionalInt priority,
        RenamedCommands renamed,
        LostWritesOptions lostWrites) {
    /** Creates the settings of an agent without a group name, a hook or a priority. */
    public AgentSettings(
            String name,
            JoinSettings membership,
            Node node,
            String zone,
            Ports ports,
            AccessOptions access,
            HangTimeouts hangTimeouts,
            DrillPermission drills) {
        this(
                name,
                membership,
                node,
                zone,
                ports,
                access,
                hangTimeouts,
                drills,
                Optional.empty(),
                Optional.empty(),
                OptionalInt.empty(),
                RenamedCommands.NONE,
                LostWritesOptions.DEFAULTS);
    }

    /** Returns a copy with another group. */
    public AgentSettings withGroup(Optional<String> other) {
        return new AgentSettings(
                name,
                membership,
                node,
                zone,
                ports,
                access,
                hangTimeouts,
                drills,
                other,
                roleHook,
                priority,
                renamed,
                lostWrites);
    }

    /**
     * Returns the options for the agent.
     *
     * @throws IllegalArgumentException if a setting is invalid
     */
    AgentOptions options(Optional<ClusterIdentity> identity) {
        AgentTiming timing = AgentTiming.defaults().withHangTimeouts(hangTimeouts.after(), hangTimeouts.busyAfter());
        return new AgentOptions(
                name,
                RedisAddress.parse(node.redis()),
                node.announce().map(AgentSettings::announce),
                node.outsideFile()
                        .map(OutsideAddress::from)
                        .or(() -> node.outside().map(OutsideAddress::of))
                        .orElse(OutsideAddress.NONE),
                zone,
                credentials(node.access()),
                node.tls(),
                timing,
                new AgentEndpoints(
                        membership.host(), ports.http(), ports.peerLease(), ports.migration(), access, identity),
                drills,
                group,
                roleHook,
                priority,
                renamed,
                lostWrites);
    }

    private static Optional<Credentials> credentials(RedisAccess access) {
        return access.password().map(present -> new Credentials(access.user(), Secret.from(access::currentPassword)));
    }

    /** Parses {@code host:port} or {@code host:port@busport}. */
    private static Announce announce(String text) {
        int at = text.lastIndexOf('@');
        RedisAddress address = RedisAddress.parse(at < 0 ? text : text.substring(0, at));
        String busPort = at < 0 ? "0" : text.substring(at + 1);
        if (address.isUnix() || !busPort.matches("\\d{1,5}")) {
            throw new IllegalArgumentException(
                    "--announce '" + text + "' is not an address: use HOST:PORT or HOST:PORT@BUSPORT");
        }
        return new Announce(address.host(), address.port(), Integer.parseInt(busPort));
    }

    /**
     * The ports that an agent listens on.
     *
     * @param http health and metrics; 0 to disable
     * @param peerLease peer lease requests from the shard's other agents; 0 for any free port
     * @param migration keys sent by {@code MIGRATE}; 0 for any free port
     */
    public record Ports(int http, int peerLease, int migration) {
        /** The defaults of the flags. */
        public static final Ports DEFAULTS = new Ports(0, 0, 0);
    }

    /**
     * The timeouts for unanswered probes.
     *
     * @param after the time without a reply after which the node is reported as unresponsive
     * @param busyAfter the time without a reply after which the node counts as hung, even if its process is busy
     */
    public record HangTimeouts(Duration after, Duration busyAfter) {
        /** The defaults of the flags. */
        public static final HangTimeouts DEFAULTS = new HangTimeouts(Duration.ofSeconds(1), Duration.ofSeconds(30));
    }

    /**
     * The Redis node of an agent.
     *
     * @param redis {@code host:port} or {@code unix:/path}
     * @param announce the {@code host:port} or {@code host:port@busport} that clients and other nodes use, if it
     *     differs
     * @param outside the {@code host:port} that external clients use, if it differs
     * @param outsideFile the file that holds that address instead
     * @param access the Redis credentials
     * @param tls the TLS files for connections to all nodes; empty without TLS
     */
    public record Node(
            String redis,
            Optional<String> announce,
            Optional<String> outside,
            Optional<Path> outsideFile,
            RedisAccess access,
            Optional<RedisTls> tls) {}
}
