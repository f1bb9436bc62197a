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

/** Asks the owner of slots which keys it does not have. On a connection of its own; all on the agent's event loop. */
public final class MissingKeys {
    static final String NAME = "slotkeeper-restore";
    /** What {@code PTTL} answers; the agents' user has the right to ask that. */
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
     * Whether the owner's data goes back to a point at which it had all keys, so that clients have deleted whatever is missing. A node that
     * was made to give slots up deletes their keys itself: an owner without any key may have done that.
     */
    public Future<Boolean> areDeleted(SlotSet slots, HistoryPoint copied) {
        RespWriter counts = new RespWriter();
        slots.stream().forEach(slot -> counts.command("CLUSTER", "COUNTKEYSINSLOT", Integer.toString(slot)));
        return Dialogue.read(socket, new RespWriter().command("INFO", "replication"))
                .map(InfoReply::parse)
                .compose(now -> now.isPrimary()
                        ? Future.succeededFuture(now)
                        : Future.<InfoReply>failedFuture("the owner is a replica"))
                .compose(now -> copied.isIn(now.text("master_replid"), now.offset(), now.resumed())
                        ? Dialogue.ask(socket, counts, slots.size()).compose(MissingKeys::hasSome)
                        : Future.succeededFuture(false));
    }

    private static Future<Boolean> hasSome(String counts) {
        return Dialogue.refusal(counts)
                .<Future<Boolean>>map(why -> Future.failedFuture("the owner does not count its keys: " + why))
                .orElseGet(() -> Future.succeededFuture(
                        counts.lines().anyMatch(count -> count.startsWith(":") && !count.equals(":0"))));
    }

    /** Those that the owner lacks. Fails when it says that they are none of its own. */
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
