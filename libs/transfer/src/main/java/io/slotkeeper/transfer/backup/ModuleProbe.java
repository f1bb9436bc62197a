package io.slotkeeper.transfer.backup;

import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.rdb.RdbKey;
import java.io.IOException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/**
 * Finds module values that the servers cannot load. It sends one value of each module type to each primary in a {@code RESTORE} whose TTL
 * has already passed: the server parses the value and stores nothing.
 */
final class ModuleProbe implements RestoreInput.Sink {
    /** The type byte and the 64-bit ID of the module type. */
    private static final int TYPE_BYTES = 10;

    private static final int MAX_PROBES = 1000;

    private final RestoreTarget target;
    private final KeySample rejected;
    private final Map<String, Boolean> loadable = new HashMap<>();

    private ModuleProbe(RestoreTarget target, KeySample rejected) {
        this.target = target;
        this.rejected = rejected;
    }

    /** Returns the keys that would be rejected. */
    static KeySample rejectedKeys(RestoreInput input, RestoreTarget target) throws IOException, InterruptedException {
        KeySample rejected = new KeySample();
        input.read(() -> new ModuleProbe(target, rejected), false);
        return rejected;
    }

    @Override
    public void write(RdbKey key) throws IOException {
        if (!key.needsModule() || key.isExpiredAt(target.nowMillis())) {
            return;
        }
        String type = target.owner(key.slot()) + HexFormat.of().formatHex(key.payload(), 0, TYPE_BYTES);
        if (!loadable.containsKey(type) && loadable.size() < MAX_PROBES) {
            ServerReply answer = target.withRetries(() -> probe(key));
            // BUSYKEY and redirections are returned before the value is parsed, so they prove nothing about its type.
            if (!answer.isError() || RestoreFailure.isUnreadable(answer)) {
                loadable.put(type, !answer.isError());
            }
        }
        if (!loadable.getOrDefault(type, true)) {
            rejected.add(key.name());
        }
    }

    private ServerReply probe(RdbKey key) throws IOException {
        try (NodeLink link = target.connect(target.owner(key.slot()), key.database())) {
            link.send(
                    RespWriter.bytes("RESTORE"),
                    key.name(),
                    RespWriter.bytes("1"),
                    key.payload(),
                    RespWriter.bytes("ABSTTL"));
            return link.read();
        }
    }

    @Override
    public void finish() {
        // Every probe has had its reply.
    }

    @Override
    public void close() {
        // Every probe closes its own connection.
    }
}
