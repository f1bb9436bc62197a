package io.slotkeeper.coordinator.publish;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.Locale;

/**
 * An encoded message about the slot map. A frame is encoded once and shared by all receivers. Thread-safe.
 *
 * @param type snapshot or change
 * @param version the version of the slot map after this frame
 * @param text the JSON document
 * @param bytes the JSON document in UTF-8; must not be modified
 */
public record MapFrame(Type type, long version, String text, Buffer bytes) {
    /** The kind of content in a frame. */
    public enum Type {
        /** The whole map. */
        SNAPSHOT,
        /** The shards that one change replaced. */
        CHANGE;

        /** Returns the value of the JSON field {@code type}. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns the frame as an event-bus message. Every call creates a new object, which the receiver may keep. */
    public JsonObject toJson() {
        return new JsonObject(text);
    }
}
