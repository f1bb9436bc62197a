package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Deletes the keys of slots that the node imports, a few at a time, so that it serves its clients in between. Steps follow each other without a
 * future around the rest: there may be very many. All on the agent's event loop.
 */
final class KeyDeletion {
    /** Clients wait for about a millisecond. */
    private static final int KEYS_AT_ONCE = 256;

    private static final Command UNLINK = Command.create("UNLINK");
    private static final Request ASKING = NodeRequests.of("ASKING");

    private final NodeCommands node;
    private final Deque<Holding> left;
    private final long untilNanos;
    private final Promise<Boolean> end = Promise.promise();

    /** A slot and how many keys it holds. */
    record Holding(int slot, long keys) {}

    private KeyDeletion(NodeCommands node, List<Holding> slots, long untilNanos) {
        this.node = node;
        this.left = new ArrayDeque<>(slots);
        this.untilNanos = untilNanos;
    }

    /**
     * Tells whether it came to the last slot within the time. Only another count tells whether no key is left.
     *
     * @param untilNanos no step begins later, not even the first: another order may have overtaken this one, and new copies may be there
     */
    static Future<Boolean> run(NodeCommands node, List<Holding> slots, long untilNanos) {
        KeyDeletion deletion = new KeyDeletion(node, slots, untilNanos);
        deletion.goOn();
        return deletion.end.future();
    }

    private void goOn() {
        boolean inTime = System.nanoTime() - untilNanos <= 0;
        if (inTime && !left.isEmpty()) {
            node.ask(nextLists()).compose(this::unlink).onComplete(deleted -> goOn(), end::fail);
        } else {
            end.complete(inTime);
        }
    }

    private List<Request> nextLists() {
        List<Request> lists = new ArrayList<>();
        long room = KEYS_AT_ONCE;
        while (room > 0 && !left.isEmpty()) {
            Holding held = left.remove();
            lists.add(SlotCommands.keys(held.slot(), (int) room));
            if (held.keys() > room) {
                left.addFirst(new Holding(held.slot(), held.keys() - room));
            }
            room -= held.keys();
        }
        return lists;
    }

    /**
     * Deletes the keys of each slot at once. A node that imports a slot refuses that when it misses one of them, and it takes a key for
     * missing that has expired and is still there: then they are deleted one by one.
     */
    private Future<?> unlink(List<NodeReply> lists) {
        List<List<Buffer>> slots = lists.stream()
                .map(SlotCommands::names)
                .filter(names -> !names.isEmpty())
                .toList();
        if (slots.isEmpty()) {
            return Future.succeededFuture();
        }
        return node.ask(slots.stream().flatMap(KeyDeletion::unlinking).toList()).compose(replies -> {
            List<Request> singly = IntStream.range(0, slots.size())
                    .filter(i -> replies.get(2 * i + 1).isError())
                    .boxed()
                    .flatMap(i -> slots.get(i).stream())
                    .flatMap(name -> unlinking(List.of(name)))
                    .toList();
            return singly.isEmpty() ? Future.succeededFuture() : node.ask(singly);
        });
    }

    private static Stream<Request> unlinking(List<Buffer> names) {
        Request unlink = Request.cmd(UNLINK);
        names.forEach(unlink::arg);
        return Stream.of(ASKING, unlink);
    }
}
