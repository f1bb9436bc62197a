package io.slotkeeper.coordinator;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;

/** Encodes and decodes the JSON objects that coordinators send to each other. Stateless. */
public final class JsonMessage {
    private JsonMessage() {}

    public static byte[] encode(JsonObject json) {
        return json.toBuffer().getBytes();
    }

    /**
     * Decodes a JSON object.
     *
     * @throws io.vertx.core.json.DecodeException if the bytes are not a JSON object
     */
    public static JsonObject decode(byte[] bytes) {
        return new JsonObject(Buffer.buffer(bytes));
    }
}
