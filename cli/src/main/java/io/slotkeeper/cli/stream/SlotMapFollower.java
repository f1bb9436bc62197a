package io.slotkeeper.cli.stream;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.ClientAccess;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.client.Coordinators;
import io.slotkeeper.client.SlotFrame;
import io.slotkeeper.client.SlotStream;
import io.slotkeeper.client.Trouble;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Follows the slot map stream for a command, and delivers its frames on the calling thread. It fails if no coordinator
 * is reachable at the start, and reconnects indefinitely after later failures. Not thread-safe.
 */
public final class SlotMapFollower {
    /** The number of frames buffered for a slow terminal. When the buffer is full, the stream blocks. */
    private static final int CAPACITY = 1000;

    private static final long POLL_MILLIS = 500;

    private final CoordinatorClient client;
    private final Consumer<String> notices;
    private final List<Trouble> failures = new ArrayList<>();
    private long version;
    private boolean everConnected;

    /**
     * Creates a follower without connecting.
     *
     * @param since the version after which to deliver changes; -1 to start with a snapshot
     * @param notices receives messages about lost and restored connections
     */
    public SlotMapFollower(CoordinatorClient client, long since, Consumer<String> notices) {
        this.client = client;
        this.version = since;
        this.notices = notices;
    }

    /**
     * Passes every frame to the callback, both parsed and as raw text, until stopped. Blocks.
     *
     * @param frames the callback, which runs on the calling thread
     * @param stopped checked after every frame and twice per second
     * @throws CommandFailure if no coordinator responds to the first attempt, the token is rejected, or an address is
     *     not a coordinator
     */
    public void follow(BiConsumer<JsonNode, String> frames, BooleanSupplier stopped) {
        BlockingQueue<Object> events = new LinkedBlockingQueue<>(CAPACITY);
        SlotStream stream = SlotStream.open(coordinators(), version, new QueueingListener(events));
        try {
            while (!stopped.getAsBoolean()) {
                switch (events.poll(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                    case SlotFrame frame -> {
                        version = frame.version();
                        frames.accept(Json.parse(frame.text()), frame.text());
                    }
                    case Trouble trouble -> handleFailure(trouble);
                    case URI _ -> everConnected = true;
                    case null, default -> {}
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, "Interrupted.", e);
        } finally {
            stream.close();
        }
    }

    /** Queues the stream's events in order, so that the calling thread handles them. */
    private record QueueingListener(BlockingQueue<Object> queue) implements SlotStream.Listener {
        @Override
        public void frame(SlotFrame frame) {
            put(frame);
        }

        @Override
        public void connected(URI coordinator) {
            put(coordinator);
        }

        @Override
        public void trouble(Trouble trouble) {
            put(trouble);
        }

        private void put(Object event) {
            try {
                queue.put(event);
            } catch (InterruptedException e) {
                // The stream was closed.
                Thread.currentThread().interrupt();
            }
        }
    }

    private Coordinators coordinators() {
        ClientAccess access = client.access();
        Coordinators named = Coordinators.at(client.coordinators());
        Coordinators known = access.token().map(named::withToken).orElse(named);
        return access.trust().map(known::withTrust).orElse(known);
    }

    private void handleFailure(Trouble trouble) {
        switch (trouble.kind()) {
            case TOKEN ->
                throw CommandFailure.failed("Coordinator " + trouble.coordinator()
                        + " requires a valid API token. Use --api-token-file, or set " + ClientAccess.VARIABLE
                        + ".");
            case NOT_A_COORDINATOR ->
                throw CommandFailure.failed("At " + trouble.coordinator() + " " + trouble.text()
                        + ". Check that --coordinator names a Slotkeeper coordinator.");
            case ENDED, OTHER_CLUSTER ->
                notices.accept(
                        trouble.coordinator() + ": " + trouble.text() + "; reconnecting from version " + version);
            case UNREACHABLE -> failures.add(trouble);
        }
        if (!everConnected && failures.size() >= client.coordinators().size()) {
            throw CoordinatorClient.noCoordinator(failures.stream()
                    .map(failure -> failure.coordinator() + " (" + failure.text() + ")")
                    .toList());
        }
    }
}
