package io.slotkeeper.agent.lostwrites;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.node.ServerProcess;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.LostWrites;
import io.slotkeeper.core.protocol.LostWritesAction;
import io.slotkeeper.core.protocol.NodeCondition;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The saved records of one agent, and the thread that works on their folder. Used on the agent's event loop. */
public final class Records {
    private static final long PRUNE_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final Vertx vertx;
    private final AgentOptions options;
    private Future<?> last = Future.succeededFuture();
    private Optional<Store> store = Optional.empty();
    private volatile List<LostWrites> saved = List.of();
    private long prunedNanos;
    private boolean open;

    /** Work on the folder. */
    interface Job<T> {
        T run(Store store) throws IOException;
    }

    Records(Vertx vertx, AgentOptions options) {
        this.vertx = vertx;
        this.options = options;
    }

    /** Chooses the folder and reads it. Returns {@link Store#served}, and never fails. */
    Future<Optional<String>> open(ServerProcess server) {
        Path own = Path.of(server.directory());
        return vertx.executeBlocking(
                        () -> options.lostWrites()
                                .directory()
                                .or(() -> Optional.of(own.resolve("slotkeeper-lost-writes"))
                                        .filter(folder -> own.isAbsolute() && Files.isWritable(own))),
                        false)
                .compose(folder -> {
                    store = folder.map(path -> new Store(path.resolve(options.name()), options.lostWrites()));
                    return refresh().compose(done -> work(Store::served));
                })
                .otherwise(Optional.empty())
                .andThen(read -> open = true);
    }

    boolean isOpen() {
        return open;
    }

    /** Runs a job on a worker thread, after all earlier ones. */
    <T> Future<T> work(Job<T> job) {
        Future<T> result = last.transform(earlier -> vertx.executeBlocking(
                () -> job.run(store.orElseThrow(() ->
                        new IOException("the agent cannot write to the server's directory; set lost-writes-dir"))),
                false));
        last = result;
        return result;
    }

    /** Returns a clause without user data. */
    static String describe(Throwable failure) {
        return failure.getClass() == IOException.class
                ? failure.getMessage()
                : "reading or writing failed with " + failure.getClass().getSimpleName();
    }

    Future<?> refresh() {
        prunedNanos = System.nanoTime();
        return work(folder -> folder.prune(System.currentTimeMillis())).onSuccess(kept -> saved = kept);
    }

    /** Returns the number of writes in the records that the operator has not applied. Thread-safe. */
    public long unreviewedWrites() {
        return saved.stream()
                .filter(each -> !each.reviewed())
                .mapToLong(LostWrites::writes)
                .sum();
    }

    /** Returns the condition with the records. Call it regularly, because it also deletes the old ones. */
    public NodeCondition addTo(NodeCondition condition) {
        if (!saved.isEmpty() && System.nanoTime() - prunedNanos > PRUNE_INTERVAL_NANOS) {
            refresh();
        }
        return options.lostWrites().isOn() ? condition.withLostWrites(saved) : condition;
    }

    public Future<Outcome> access(AgentCommand.AccessLostWrites command) {
        Optional<LostWrites> found =
                saved.stream().filter(each -> each.id().equals(command.id())).findFirst();
        if (found.isEmpty()) {
            return Future.succeededFuture(Outcome.failed("it has just been deleted"));
        }
        Future<String> text = work(folder -> switch (command.action()) {
            case READ -> Base64.getEncoder().encodeToString(folder.read(found.get(), command.offset()));
            case REVIEW -> {
                folder.update(found.get().asReviewed());
                yield "Record " + command.id() + " is marked as reviewed.";
            }
            case DISCARD -> {
                folder.discard(found.get());
                yield "Record " + command.id() + " is deleted.";
            }
        });
        return text.compose(reply -> command.action() == LostWritesAction.READ
                        ? Future.succeededFuture(reply)
                        : refresh().map(reply))
                .map(reply -> Outcome.doneWith(reply).markFresh())
                .otherwise(failure -> Outcome.failed(describe(failure)));
    }
}
