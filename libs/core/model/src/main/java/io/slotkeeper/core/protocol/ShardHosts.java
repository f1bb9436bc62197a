package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.Address;
import java.util.List;
import java.util.stream.Stream;

/**
 * The hosts of a shard that uses host names. The leader sends them to the shard's agents, which resolve them in advance.
 *
 * @param servers the addresses of the nodes
 * @param agents the hosts at which their agents accept peer lease requests
 */
public record ShardHosts(List<Address> servers, List<String> agents) implements WireMessage {
    public static final ShardHosts NONE = new ShardHosts(List.of(), List.of());

    public ShardHosts {
        servers = List.copyOf(servers);
        agents = List.copyOf(agents);
    }

    public Stream<String> hosts() {
        return Stream.concat(servers.stream().map(Address::host), agents.stream());
    }

    /**
     * Decodes the message.
     *
     * @throws io.slotkeeper.core.codec.MalformedEncodingException if the bytes are not a valid message in this format
     */
    public static ShardHosts decode(byte[] bytes) {
        return WireFormat.decode(bytes, "shard hosts", ShardHosts.class);
    }
}
