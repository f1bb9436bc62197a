package io.slotkeeper.admin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slotkeeper.client.SlotFrame;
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
 * Follows the slot map for a command: the client library's stream on the calling thread. An address that was wrong from the start ends it;
 * what fails later is tried again for ever. Used by one thread.
 */
public final class FollowedSlots {
    /** Frames that wait for a slow terminal; then the sender waits. */
    private static final int CAPACITY = 1000;

    private static final long POLL_MILLIS = 500;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final CoordinatorClient client;
    private final Consumer<String> notices;
    private final List<Trouble> failures = new ArrayList<>();
    private long version;
    private boolean everConnected;

    /** What the library tells, in the order in which it happened; each is done by the calling thread. */
    private record News(BlockingQueue<Runnable> queue, FollowedSlots reader, BiConsumer<JsonNode, String> frames)
            implements io.slotkeeper.client.SlotStream.Listener {
        @Override
        public void frame(SlotFrame frame) {
            put(() -> reader.deliver(frame, frames));
        }

        @Override
        public void connected(URI coordinator) {
            put(() -> reader.everConnected = true);
        }

        @Override
        public void trouble(Trouble trouble) {
            put(() -> reader.heed(trouble));
        }

        private void put(Runnable step) {
            try {
                queue.put(step);
            } catch (InterruptedException e) {
                // The stream was closed.
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Nothing is connected yet.
     *
     * @param since version after which changes are wanted; -1 for a snapshot first
     * @param notices gets sentences about lost and regained connections
     */
    public FollowedSlots(CoordinatorClient client, long since, Consumer<String> notices) {
        this.client = client;
        this.version = since;
        this.notices = notices;
    }

    /**
     * Calls back with every frame, parsed and as it came, until told to stop. Blocks.
     *
     * @param frames runs on the calling thread
     * @param stopped asked after every frame and twice a second
     * @throws CommandFailure if no coordinator answers at the very first attempt, or one of them never will
     */
    public void follow(BiConsumer<JsonNode, String> frames, BooleanSupplier stopped) {
        BlockingQueue<Runnable> news = new LinkedBlockingQueue<>(CAPACITY);
        var stream = io.slotkeeper.client.SlotStream.open(client.forStream(), version, new News(news, this, frames));
        try {
            while (!stopped.getAsBoolean()) {
                Runnable step = news.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
                if (step != null) {
                    step.run();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, "Interrupted.", e);
        } finally {
            stream.close();
        }
    }

    private void deliver(SlotFrame frame, BiConsumer<JsonNode, String> frames) {
        version = frame.version();
        try {
            frames.accept(JSON.readTree(frame.text()), frame.text());
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the library has read it already", e);
        }
    }

    private void heed(Trouble trouble) {
        switch (trouble.kind()) {
            case TOKEN ->
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "Coordinator " + trouble.coordinator()
                                + " wants a token that it knows. Name a file that holds one by"
                                + " --api-token-file, or set " + ClientAccess.VARIABLE + ".");
            case NOT_A_COORDINATOR ->
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "At " + trouble.coordinator() + " " + trouble.text()
                                + ". Check that --coordinator names a Slotkeeper coordinator.");
            case ENDED, OTHER_CLUSTER ->
                notices.accept(
                        trouble.coordinator() + ": " + trouble.text() + "; reconnecting since version " + version);
            case UNREACHABLE -> failures.add(trouble);
        }
        if (!everConnected && failures.size() >= client.coordinators().size()) {
            throw Reachability.none(failures.stream()
                    .map(failure -> failure.coordinator() + " (" + failure.text() + ")")
                    .toList());
        }
    }
}
