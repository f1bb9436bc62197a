package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The {@link Heartbeat} section of a server without cluster mode.
 *
 * @param group the name from the agent's {@code --group}; empty if it has none
 * @param sentinels the {@code host:port} of each Sentinel whose hello has arrived in the last {@link #HELLO_WINDOW_MILLIS}, sorted
 * @param listened whether the agent has been subscribed to the hellos for that long, so that an empty list means none
 * @param connectedReplicas the number of replicas that are connected to the node, without backups and imports
 * @param sentinelChoice the primary in the hello with the highest epoch; empty if no Sentinel watches the node
 */
public record GroupReport(
        String group,
        List<String> sentinels,
        boolean listened,
        int connectedReplicas,
        Optional<SentinelChoice> sentinelChoice)
        implements WireMessage {
    /** The valid group names. Sentinel accepts the same characters. */
    public static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    /** The group of agents that name none. Sentinel's sample configuration uses this name. */
    public static final String DEFAULT_NAME = "mymaster";

    /** A Sentinel publishes a hello on every node of its groups every two seconds. */
    public static final long HELLO_WINDOW_MILLIS = 3000;

    public GroupReport {
        if (!group.isEmpty() && !NAME.matcher(group).matches()) {
            throw new IllegalArgumentException(
                    "a group name has 1 to 64 letters, digits, dots, dashes and underscores, and starts with a letter or digit");
        }
        sentinels = List.copyOf(sentinels);
    }

    /**
     * The primary that a Sentinel announces.
     *
     * @param address its {@link NodeId#ofAddress}
     * @param epoch the configuration epoch, which rises with each failover by the Sentinels
     */
    public record SentinelChoice(NodeId address, long epoch) {
        /** Returns whether this is the node's own address. Sentinels may also know a node by another name. */
        public boolean isAt(Node node) {
            return NodeId.ofAddress(node.host(), node.port()).equals(address);
        }
    }

    /** Returns the name of the node's group. */
    public String name() {
        return group.isEmpty() ? DEFAULT_NAME : group;
    }

    /**
     * Decodes the section.
     *
     * @throws io.slotkeeper.core.codec.MalformedEncodingException if the bytes are not a valid section in this format
     */
    public static GroupReport decode(byte[] bytes) {
        return WireFormat.decode(bytes, "group report", GroupReport.class);
    }
}
