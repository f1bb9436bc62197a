package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.node.NodeSockets;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Hands out the names of the keys that the agent's node holds in a slot, a batch at a time, however many there are ({@link KeyList}). On a
 * connection of its own; all on the agent's event loop.
 */
public final class HeldKeys {
    private static final int KEYS_AT_ONCE = 100;

    private final NodeSockets sockets;
    private final AgentOptions options;
    private NetSocket socket;
    private KeyList names;
    private Promise<List<Buffer>> wanted = Promise.promise();
    private Optional<String> problem = Optional.empty();

    public HeldKeys(Vertx vertx, AgentOptions options) {
        this.sockets = new NodeSockets(vertx, options.tls());
        this.options = options;
    }

    /** Connects and logs in. */
    public Future<Void> open() {
        return sockets.connect(options.redis()).compose(connected -> {
            socket = connected;
            return Dialogue.atSource(connected, options.credentials(), "CLIENT", "SETNAME", MissingKeys.NAME);
        });
    }

    /** The first names of a slot, none if it is empty. Only when {@link #hasMore} says no. */
    public Future<List<Buffer>> first(int slot) {
        names = new KeyList(socket, SlotSet.of(SlotRange.of(slot)), this::handOut, this::fail);
        return next();
    }

    /** Whether names of that slot are left. */
    public boolean hasMore() {
        return names != null && !names.isOver();
    }

    /** The next names of that slot. Fails when the connection has broken. */
    public Future<List<Buffer>> next() {
        Promise<List<Buffer>> batch = Promise.promise();
        wanted = batch;
        problem.ifPresentOrElse(batch::fail, names::goOn);
        handOut();
        return batch.future();
    }

    private void handOut() {
        if (wanted.future().isComplete() || (names.isEmpty() && hasMore())) {
            return;
        }
        List<Buffer> batch = new ArrayList<>();
        while (batch.size() < KEYS_AT_ONCE && !names.isEmpty()) {
            batch.add(Buffer.buffer(names.next()));
        }
        wanted.complete(batch);
    }

    private void fail(String why) {
        problem = Optional.of(why);
        wanted.tryFail(why);
    }

    /** Closes the connection. */
    public Future<Void> close() {
        fail("the keys are listed no more");
        return sockets.close();
    }
}
