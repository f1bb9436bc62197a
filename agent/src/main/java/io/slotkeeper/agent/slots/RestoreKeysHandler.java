package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.copy.MissingKeys;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.order.OrderHandler;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.agent.order.Retry;
import io.slotkeeper.core.protocol.MoveFigures;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.redis.client.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Sends the owner of slots what it has lost of their keys, slot by slot: {@code PTTL} there, {@code MIGRATE … COPY} here, which overwrites
 * nothing. A node that does not own a slot reads its keys only while it imports it.
 */
public final class RestoreKeysHandler implements OrderHandler<SlotOrder.RestoreKeys> {
    private static final int MOST_KEYS_PER_SLOT = 1_000_000;
    private static final int KEYS_AT_ONCE = 100;
    private static final long TIMEOUT_MILLIS = 1000;

    private final Vertx vertx;
    private final AgentOptions options;
    private final NodeCommands node;
    private final FinishedCopies finished;
    /** Slots of the present order that have been looked at, by earlier ones too. */
    private SlotSet seen = SlotSet.empty();

    private Optional<SlotOrder.RestoreKeys> last = Optional.empty();

    public RestoreKeysHandler(Vertx vertx, AgentOptions options, NodeCommands node, FinishedCopies finished) {
        this.vertx = vertx;
        this.options = options;
        this.node = node;
        this.finished = finished;
    }

    @Override
    public Future<Outcome> handle(SlotOrder.RestoreKeys order, Permit permit) {
        boolean begins = !last.equals(Optional.of(order));
        if (begins) {
            seen = SlotSet.empty();
        }
        long until = System.nanoTime() + order.maxMillis() * 1_000_000;
        MissingKeys missing = new MissingKeys(vertx, options, order.owner());
        return missing.open()
                .compose(open -> begins ? areDeleted(order, missing) : Future.succeededFuture(false))
                .compose(deleted -> deleted ? Future.succeededFuture(order.slots()) : withoutCopies(order.slots()))
                .compose(needless -> {
                    last = Optional.of(order);
                    seen = seen.union(needless);
                    return Retry.until(next(order, missing, until), () -> Future.succeededFuture());
                })
                .recover(Outcome::givenUp)
                .eventually(missing::close);
    }

    private Future<Boolean> areDeleted(SlotOrder.RestoreKeys order, MissingKeys missing) {
        return order.copied()
                .or(() -> finished.of(order.slots()))
                .map(point -> missing.areDeleted(order.slots(), point))
                .orElse(Future.succeededFuture(false));
    }

    /** They get no mark, which Valkey could take for a reason to claim them. Where keys are hidden, a count says nothing. */
    private Future<SlotSet> withoutCopies(SlotSet slots) {
        int[] all = slots.stream().toArray();
        return node.run(AtomicSlotsHandler.COMMAND)
                .compose(known -> known.isError() || AtomicSlotsHandler.takesSlots(known)
                        ? Future.succeededFuture(SlotSet.empty())
                        : node.ask(SlotCommands.count(slots))
                                .map(counts -> SlotSet.ofSlots(IntStream.range(0, all.length)
                                        .filter(i -> !counts.get(i).isError()
                                                && counts.get(i).number() == 0)
                                        .map(i -> all[i]))));
    }

    /** One slot after the other. */
    private Supplier<Future<Optional<Outcome>>> next(SlotOrder.RestoreKeys order, MissingKeys missing, long until) {
        return () -> {
            SlotSet left = order.slots().minus(seen);
            if (left.isEmpty()) {
                last = Optional.empty();
                return ended(0);
            }
            return System.nanoTime() - until > 0
                    ? ended(left.size())
                    : restore(left.first(), order, missing).map(restored -> {
                        seen = seen.union(SlotSet.ofSlots(IntStream.of(left.first())));
                        return Optional.<Outcome>empty();
                    });
        };
    }

    private static Future<Optional<Outcome>> ended(long left) {
        return Future.succeededFuture(Optional.of(Outcome.DONE.with(new MoveFigures(0, 0, left, 0).toMap())));
    }

    private Future<Void> restore(int slot, SlotOrder.RestoreKeys order, MissingKeys missing) {
        return node.run(List.of(
                        SlotCommands.mark(
                                SlotMark.Kind.IMPORTING, slot, order.owner().id()),
                        SlotCommands.keys(slot, MOST_KEYS_PER_SLOT)))
                .compose(replies -> {
                    if (replies.get(0).isError()) {
                        return Future.<Void>failedFuture("the copies of slot " + slot + " cannot be read: "
                                + replies.get(0).error());
                    }
                    List<Buffer> held = SlotCommands.names(replies.get(1));
                    return held.isEmpty()
                            ? Future.<Void>succeededFuture()
                            : missing.of(held).compose(keys -> send(keys, order));
                });
    }

    private Future<Void> send(List<Buffer> keys, SlotOrder.RestoreKeys order) {
        MigrateCommand command = new MigrateCommand(order.owner(), options.credentials());
        List<Request> requests = new ArrayList<>();
        for (int from = 0; from < keys.size(); from += KEYS_AT_ONCE) {
            requests.add(
                    command.copyOf(keys.subList(from, Math.min(keys.size(), from + KEYS_AT_ONCE)), TIMEOUT_MILLIS));
        }
        return requests.isEmpty()
                ? Future.succeededFuture()
                : node.run(requests).compose(replies -> replies.stream()
                        .filter(NodeReply::isError)
                        // A client has written it meanwhile.
                        .filter(reply -> !reply.error().contains("BUSYKEY"))
                        .findFirst()
                        .<Future<Void>>map(refused -> Future.failedFuture(command.problem(refused)))
                        .orElse(Future.succeededFuture()));
    }
}
