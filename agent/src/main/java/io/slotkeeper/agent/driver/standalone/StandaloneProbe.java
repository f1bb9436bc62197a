package io.slotkeeper.agent.driver.standalone;

import io.slotkeeper.agent.driver.ShardAddresses;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.TopologyProbe;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.TopologyAnomalies;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Derives the position of a server without cluster mode from {@code INFO replication}. A primary reports all slots,
 * which stand for its whole keyspace. A replica names its primary by address.
 */
final class StandaloneProbe implements TopologyProbe {
    static final String READ_ONLY = "replica-read-only";

    private final NodeId id;
    private final ShardAddresses addresses;
    private InfoReply replication = InfoReply.parse("");
    private Optional<Position> position = Optional.empty();
    private Optional<Address> upstream = Optional.empty();
    private Optional<Address> upstreamAtFullProbe = Optional.empty();
    private boolean allowsReplicaWrites;

    StandaloneProbe(NodeId id, ShardAddresses addresses) {
        this.addresses = addresses;
        this.id = id;
    }

    @Override
    public List<RedisRequest> lightRequests() {
        return List.of(RedisRequest.of("INFO", "persistence"));
    }

    @Override
    public RedisRequest settingsRequest() {
        return RedisRequest.configGet("cluster-enabled");
    }

    @Override
    public Optional<NodeProblem> problemOfSettings(NodeReply settings) {
        return "yes".equals(settings.fields().get("cluster-enabled"))
                ? Optional.of(NodeProblem.CLUSTER_ENABLED)
                : Optional.empty();
    }

    /** No command is rejected by every loading server and accepted by every stale replica, so this reads a field. */
    @Override
    public boolean isLoading(List<NodeReply> replies) {
        return replies.get(0).info().number("loading", 0) != 0;
    }

    @Override
    public boolean hasRequiredSettings(Map<String, String> settings) {
        return NodeConfig.areAsRequired(settings)
                && settings.entrySet().containsAll(NodeConfig.REQUIRED_IF_STANDALONE.entrySet());
    }

    @Override
    public boolean isStandalone() {
        return true;
    }

    @Override
    public void readLight(List<NodeReply> replies, InfoReply replication) {
        this.replication = replication;
        Optional<Address> current = masterAddress().map(addresses::nameOf);
        if (position.isEmpty() || !current.equals(upstream)) {
            upstream = current;
            position = Optional.of(readPosition());
        }
    }

    /** Returns the address that a replica connects to; empty for a primary. */
    Optional<Address> masterAddress() {
        return replication.isPrimary()
                ? Optional.empty()
                : Optional.of(new Address(replication.text("master_host"), (int) replication.number("master_port", 0)));
    }

    private Position readPosition() {
        if (upstream.isEmpty()) {
            return new Position(id, Optional.empty(), 0, SlotSet.all(), 0, 0, TopologyAnomalies.NONE);
        }
        NodeId primary = NodeId.ofAddress(upstream.get().host(), upstream.get().port());
        return new Position(id, Optional.of(primary), 0, SlotSet.empty(), 0, 0, TopologyAnomalies.NONE);
    }

    @Override
    public void readFull(List<NodeReply> replies, InfoReply server, Map<String, String> settings) {
        upstreamAtFullProbe = upstream;
        allowsReplicaWrites = "no".equals(settings.get(READ_ONLY));
    }

    /** The position is always current, but whoever has changed the role may have changed settings too. */
    @Override
    public boolean isStale() {
        return !upstream.equals(upstreamAtFullProbe);
    }

    @Override
    public Optional<Position> position() {
        return position;
    }

    /** Returns the last reply to {@code INFO replication}. */
    InfoReply replication() {
        return replication;
    }

    boolean allowsReplicaWrites() {
        return allowsReplicaWrites;
    }
}
