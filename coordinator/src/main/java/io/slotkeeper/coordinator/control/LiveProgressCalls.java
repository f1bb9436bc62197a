package io.slotkeeper.coordinator.control;

import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.coordinator.JsonMessage;
import io.slotkeeper.core.overview.LiveProgress;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Fetches the progress of the running operation from the leader. Unlike {@link LeaderForwarder}, this class does not wait
 * for the log to catch up: the numbers are only displayed, and being slightly ahead of the log is harmless.
 */
record LiveProgressCalls(MessageTransport transport) {
    private static final long TIMEOUT_MILLIS = 500;
    private static final byte[] EMPTY = {};

    private static String address(String coordinator) {
        return LeaderForwarder.address(coordinator, "progress");
    }

    /** Starts answering progress requests from other coordinators. */
    void serve(String self, Supplier<Future<Optional<LiveProgress>>> answer) {
        transport.handleRequests(
                address(self),
                question -> answer.get()
                        .map(live -> live.map(LiveProgressCalls::write).orElseGet(JsonObject::new))
                        .map(JsonMessage::encode));
    }

    /**
     * Returns the leader's progress, or empty if no operation is running. The future fails if the leader does not reply
     * within 500 ms.
     */
    Future<Optional<LiveProgress>> ask(String leader) {
        return transport
                .request(address(leader), EMPTY, TIMEOUT_MILLIS)
                .map(JsonMessage::decode)
                .map(json -> json.isEmpty() ? Optional.empty() : Optional.of(read(json)));
    }

    private static JsonObject write(LiveProgress live) {
        return new JsonObject()
                .put("operation", live.operation())
                .put("keys", live.keys())
                .put("bytes", live.bytes())
                .put("keysTotal", live.keysTotal())
                .put("keysPerSecond", live.keysPerSecond())
                .put("bytesPerSecond", live.bytesPerSecond())
                .put("etaMillis", live.etaMillis())
                .put("waitingFor", live.waitingFor());
    }

    private static LiveProgress read(JsonObject json) {
        return new LiveProgress(
                json.getLong("operation"),
                json.getLong("keys"),
                json.getLong("bytes"),
                json.getLong("keysTotal"),
                json.getLong("keysPerSecond"),
                json.getLong("bytesPerSecond"),
                json.getLong("etaMillis"),
                json.getString("waitingFor"));
    }
}
