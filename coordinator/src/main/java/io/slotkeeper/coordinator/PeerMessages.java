package io.slotkeeper.coordinator;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;

/** The addresses and the JSON encoding of the requests that coordinators send to each other. Stateless. */
public final class PeerMessages {

    private PeerMessages() {}

    /** Returns the address at which a coordinator accepts one kind of request. */
    public static String address(String coordinator, String name) {
        return "slotkeeper.internal.coordinator." + coordinator + "." + name;
    }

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
