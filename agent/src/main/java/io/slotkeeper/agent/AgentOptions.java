package io.slotkeeper.agent;

import io.slotkeeper.agent.node.AgentTiming;
import io.slotkeeper.agent.node.Announce;
import io.slotkeeper.agent.node.Credentials;
import io.slotkeeper.agent.node.NodeOptions;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RedisTls;
import io.slotkeeper.agent.node.RenamedCommands;
import io.slotkeeper.core.protocol.DrillPermission;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.core.protocol.NodeCondition;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * The configuration of an agent.
 *
 * @param name a stable name that is unique in the cluster: 1 to 63 letters, digits, dots, dashes or underscores
 * @param redis the address at which the agent connects to its node
 * @param announce the node's address for clients and other nodes; if empty, they use {@code redis}, which must then be
 *     a TCP address
 * @param outside the node's address for external clients, if it differs; without one, they use the host name that the node
 *     announces, if any
 * @param zone the failure domain; empty if unknown
 * @param credentials the login for the node; empty if the node has no password
 * @param tls the TLS files for connections to all nodes; empty without TLS
 * @param timing the agent's intervals and timeouts
 * @param endpoints the ports on which the agent listens
 * @param drills the faults that the agent may inject at the leader's command
 * @param group the group of a server without cluster mode, see {@link GroupReport#NAME}; if empty, the agent detects
 *     the server's mode
 * @param roleHook the program to run when the node's role changes
 * @param priority the promotion priority, 0 to {@link NodeCondition#MAX_PRIORITY}; if empty, the server's {@code replica-priority}
 * @param renamed the commands that have other names on the servers
 * @param lostWrites where and how much to save of the writes that a failover loses
 */
public record AgentOptions(
        String name,
        RedisAddress redis,
        Optional<Announce> announce,
        OutsideAddress outside,
        String zone,
        Optional<Credentials> credentials,
        Optional<RedisTls> tls,
        AgentTiming timing,
        AgentEndpoints endpoints,
        DrillPermission drills,
        Optional<String> group,
        Optional<RoleHook> roleHook,
        OptionalInt priority,
        RenamedCommands renamed,
        LostWritesOptions lostWrites)
        implements NodeOptions {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,63}");

    public AgentOptions {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "'" + name + "' is not an agent name; use 1 to 63 letters, digits, dots, dashes and underscores");
        }
        Objects.requireNonNull(redis);
        if (announce.isEmpty() && redis.isUnix()) {
            throw new IllegalArgumentException("the node at " + redis
                    + " has no TCP address for clients and other nodes; set the announced host and port");
        }
        Objects.requireNonNull(outside);
        Objects.requireNonNull(zone);
        Objects.requireNonNull(credentials);
        Objects.requireNonNull(tls);
        Objects.requireNonNull(timing);
        Objects.requireNonNull(endpoints);
        Objects.requireNonNull(drills);
        if (group.isPresent() && !GroupReport.NAME.matcher(group.get()).matches()) {
            throw new IllegalArgumentException("'" + group.get() + "' is not a group name; use 1 to 64 letters, digits,"
                    + " dots, dashes and underscores, starting with a letter or digit");
        }
        Objects.requireNonNull(roleHook);
        if (priority.orElse(0) < 0 || priority.orElse(0) > NodeCondition.MAX_PRIORITY) {
            throw new IllegalArgumentException(
                    "the priority is " + priority.getAsInt() + "; it must be 0 to " + NodeCondition.MAX_PRIORITY);
        }
    }

    @Override
    public Announce announced() {
        return announce.orElseGet(() -> new Announce(redis.host(), redis.port(), 0));
    }

    /** Returns the agent's bind address. */
    public String host() {
        return endpoints.host();
    }
}
