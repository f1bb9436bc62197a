package io.slotkeeper.transfer.lostwrites;

import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.resp.DatabaseKey;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.ShardMap;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Pipelines commands to the owners of keys, so that many keys share a round trip. Used by one thread. */
final class Primaries implements Closeable {
    private static final int BATCH_COMMANDS = 4000;
    private static final long BATCH_BYTES = 4 << 20;

    private final NodeAccess access;
    private final ShardMap.Shard[] owners;
    private final Map<ShardNode, NodeLink> links = new HashMap<>();
    private final List<Exchange> batch = new ArrayList<>();
    private int commands;
    private long bytes;

    /** Receives one reply for each command. */
    interface Replies {
        void accept(List<ServerReply> replies) throws IOException;
    }

    private record Exchange(NodeLink link, int commands, Replies receiver) {}

    Primaries(ShardMap map, NodeAccess access) {
        this.owners = map.owners();
        this.access = access;
    }

    ShardNode ownerOf(DatabaseKey key) {
        return owners[KeySlot.of(key.bytes())].primary();
    }

    /**
     * Sends commands to the key's owner. The receiver runs at the latest in {@link #finish}, and must not send.
     *
     * @param size the expected size of the values in the commands or their replies
     */
    void send(DatabaseKey key, List<byte[][]> requests, long size, Replies receiver) throws IOException {
        ShardNode owner = ownerOf(key);
        if (!links.containsKey(owner)) {
            links.put(owner, NodeLink.open(owner, access));
        }
        for (byte[][] request : requests) {
            links.get(owner).send(request);
        }
        batch.add(new Exchange(links.get(owner), requests.size(), receiver));
        commands += requests.size();
        bytes += size;
        if (commands >= BATCH_COMMANDS || bytes >= BATCH_BYTES) {
            finish();
        }
    }

    /** Waits for all replies. */
    void finish() throws IOException {
        for (NodeLink link : links.values()) {
            link.flush();
        }
        for (Exchange exchange : batch) {
            List<ServerReply> replies = new ArrayList<>();
            while (replies.size() < exchange.commands) {
                replies.add(exchange.link.read());
            }
            exchange.receiver.accept(replies);
        }
        batch.clear();
        commands = 0;
        bytes = 0;
    }

    @Override
    public void close() {
        links.values().forEach(NodeLink::close);
    }
}
