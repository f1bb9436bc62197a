package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeSockets;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.ReplicationPosition;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the keys that the owner of some slots does not have. Uses a dedicated connection and runs on the agent's event
 * loop.
 */
public final class MissingKeyFinder {
    static final String CONNECTION_NAME = "slotkeeper-restore";
    /**
     * The {@code PTTL} reply for a missing key. {@code PTTL} is used because the agents' ACL user is allowed to run it.
     */
    private static final String NO_SUCH_KEY = ":-2";

    private final NodeSockets sockets;
    private final AgentOptions options;
    private final RedisAddress owner;
    private NetSocket socket;

    public MissingKeyFinder(Vertx vertx, AgentOptions options, Endpoint owner) {
        this.sockets = new NodeSockets(vertx, options.tls());
        this.options = options;
        this.owner = RedisAddress.tcp(owner.host(), owner.port());
    }

    /** Connects and logs in. */
    public Future<Void> open() {
        return sockets.connect(owner).compose(connected -> {
            socket = connected;
            return RawCommands.logInToTarget(connected, options.credentials(), CONNECTION_NAME);
        });
    }

    /**
     * Returns whether all missing keys were deleted by clients rather than lost. That is the case if the owner's
     * replication history contains the point at which it had all keys. The result is false if the owner has no key at
     * all in the slots, because a node that is forced to give up slots deletes their keys itself.
     */
    public Future<Boolean> wereDeletedByClients(SlotSet slots, ReplicationPosition copied) {
        RespWriter counts = new RespWriter();
        slots.stream().forEach(slot -> counts.command("CLUSTER", "COUNTKEYSINSLOT", Integer.toString(slot)));
        return RawCommands.sendAndReadAll(socket, new RespWriter().command("INFO", "replication"))
                .map(InfoReply::parse)
                .compose(info -> info.isPrimary()
                        ? Future.succeededFuture(info)
                        : Future.<InfoReply>failedFuture("the new owner of the slots is a replica"))
                .compose(info -> copied.isIn(info.text("master_replid"), info.offset(), info.resumed())
                        ? RawCommands.sendAndReadLines(socket, counts, slots.size())
                                .compose(MissingKeyFinder::hasAnyKey)
                        : Future.succeededFuture(false));
    }

    private static Future<Boolean> hasAnyKey(String counts) {
        return RawCommands.firstError(counts)
                .<Future<Boolean>>map(
                        error -> Future.failedFuture("the new owner of the slots refused to count its keys: " + error))
                .orElseGet(() -> Future.succeededFuture(
                        counts.lines().anyMatch(count -> count.startsWith(":") && !count.equals(":0"))));
    }

    /**
     * Returns those of the keys that the owner lacks. Fails on an error reply, for example if the node does not own
     * their slot.
     */
    public Future<List<Buffer>> findMissing(List<Buffer> keys) {
        RespWriter requests = new RespWriter();
        keys.forEach(key -> requests.command(RespWriter.bytes("PTTL"), key.getBytes()));
        return RawCommands.sendAndReadLines(socket, requests, keys.size()).compose(text -> {
            List<String> replies = text.lines().toList();
            List<Buffer> missing = new ArrayList<>();
            for (int i = 0; i < keys.size(); i++) {
                String reply = replies.get(i);
                if (reply.startsWith("-")) {
                    return Future.failedFuture(TargetErrors.describe(reply.substring(1)));
                }
                if (reply.equals(NO_SUCH_KEY)) {
                    missing.add(keys.get(i));
                }
            }
            return Future.succeededFuture(missing);
        });
    }

    /** Closes the connection. */
    public Future<Void> close() {
        return sockets.close();
    }
}
