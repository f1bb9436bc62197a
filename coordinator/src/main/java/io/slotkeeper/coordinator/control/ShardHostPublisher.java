package io.slotkeeper.coordinator.control;

import io.slotkeeper.bus.HostNames;
import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.protocol.AddressNames;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.ShardHosts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Has the host names of a shard resolved before a failover needs them. Every coordinator resolves them for its probes, and the
 * leader sends them to the shard's agents. Shards that use only IP addresses cause no messages. Runs on the control loop's thread.
 */
final class ShardHostPublisher {
    private static final long INTERVAL_NANOS = 1_000_000_000L;

    private final MessageTransport transport;
    private final Map<String, Contact> contacts = new HashMap<>();

    /** @param host the host at which the agent itself listens */
    private record Contact(String instance, String host, long servedNanos) {}

    ShardHostPublisher(MessageTransport transport) {
        this.transport = transport;
    }

    void onReport(AgentReport report, SlotMap map, boolean leading) {
        String agent = report.identity().name();
        Contact last = contacts.get(agent);
        long now = System.nanoTime();
        boolean served = last != null
                && last.instance().equals(report.identity().instance())
                && now - last.servedNanos() < INTERVAL_NANOS;
        if (served || report.nodeState().isEmpty()) {
            return;
        }
        contacts.put(
                agent,
                new Contact(report.identity().instance(), report.guardStatus().host(), now));
        Optional<ShardHosts> hosts = map.shardOf(report.nodeState().get().id()).map(this::hostsOf);
        if (hosts.isPresent() && !hosts.get().hosts().allMatch(HostNames::isAddress)) {
            hosts.get().hosts().forEach(HostNames.SYSTEM::known);
            if (leading) {
                transport.send(AddressNames.hosts(agent), hosts.get().encode());
            }
        }
    }

    private ShardHosts hostsOf(Shard shard) {
        List<Address> servers =
                shard.nodes().map(node -> new Address(node.host(), node.port())).toList();
        List<String> agents = shard.nodes()
                .map(Node::agent)
                .flatMap(agent -> Stream.ofNullable(contacts.get(agent)))
                .map(Contact::host)
                .filter(host -> !host.isEmpty())
                .toList();
        return new ShardHosts(servers, agents);
    }
}
