package io.slotkeeper.procedures.redis;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;

/** The address on which a node accepts clients. */
public record NodeAddress(String host, int port) {
    /** Reads the address from a node object of the REST API. */
    public static NodeAddress of(JsonNode node) {
        return new NodeAddress(Json.text(node.path("host")), node.path("port").asInt());
    }

    /**
     * Parses {@code host:port} as it appears in {@code MOVED} and {@code ASK} replies, without brackets around an IPv6
     * address.
     */
    public static NodeAddress parse(String text) {
        int colon = text.lastIndexOf(':');
        return new NodeAddress(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
