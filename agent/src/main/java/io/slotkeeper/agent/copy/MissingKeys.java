package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.RedisAddress;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeSockets;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.HistoryPoint;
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
public final class MissingKeys {
    static final String NAME = "slotkeeper-restore";
    /**
     * The {@code PTTL} reply for a missing key. {@code PTTL} is used because the agents' ACL user is allowed to run it.
     */
    private static final String NO_SUCH_KEY = ":-2";

    private final NodeSockets sockets;
    private final AgentOptions options;
    private final RedisAddress owner;
    private NetSocket socket;

    public MissingKeys(Vertx vertx, AgentOptions options, Endpoint owner) {
        this.sockets = new NodeSockets(vertx, options.tls());
        this.options = options;
        this.owner = RedisAddress.tcp(owner.host(), owner.port());
    }

    /** Connects and logs in. */
    public Future<Void> open() {
        return sockets.connect(owner).compose(connected -> {
            socket = connected;
            return Dialogue.named(connected, options.credentials(), NAME);
        });
    }

    /**
     * Returns whether all missing keys were deleted by clients rather than lost. That is the case if the owner's
     * replication history contains the point at which it had all keys. The result is false if the owner has no key at
     * all in the slots, because a node that is forced to give up slots deletes their keys itself.
     */
    public Future<Boolean> areDeleted(SlotSet slots, HistoryPoint copied) {
        RespWriter counts = new RespWriter();
        slots.stream().forEach(slot -> counts.command("CLUSTER", "COUNTKEYSINSLOT", Integer.toString(slot)));
        return Dialogue.read(socket, new RespWriter().command("INFO", "replication"))
                .map(InfoReply::parse)
                .compose(now -> now.isPrimary()
                        ? Future.succeededFuture(now)
                        : Future.<InfoReply>failedFuture("the new owner of the slots is a replica"))
                .compose(now -> copied.isIn(now.text("master_replid"), now.offset(), now.resumed())
                        ? Dialogue.ask(socket, counts, slots.size()).compose(MissingKeys::hasSome)
                        : Future.succeededFuture(false));
    }

    private static Future<Boolean> hasSome(String counts) {
        return Dialogue.refusal(counts)
                .<Future<Boolean>>map(why -> Future.failedFuture("the new owner of the slots refused to count its keys: " + why))
                .orElseGet(() -> Future.succeededFuture(
                        counts.lines().anyMatch(count -> count.startsWith(":") && !count.equals(":0"))));
    }

    /**
     * Returns those of the keys that the owner lacks. Fails on an error reply, for example if the node does not own
     * their slot.
     */
    public Future<List<Buffer>> of(List<Buffer> keys) {
        RespWriter questions = new RespWriter();
        keys.forEach(key -> questions.command(RespWriter.bytes("PTTL"), key.getBytes()));
        return Dialogue.ask(socket, questions, keys.size()).compose(text -> {
            List<String> answers = text.lines().toList();
            List<Buffer> missing = new ArrayList<>();
            for (int i = 0; i < keys.size(); i++) {
                String answer = answers.get(i);
                if (answer.startsWith("-")) {
                    return Future.failedFuture(TargetProblem.of(answer.substring(1)));
                }
                if (answer.equals(NO_SUCH_KEY)) {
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
