package io.slotkeeper.coordinator.json;

import io.vertx.core.json.jackson.JacksonCodec;
import io.vertx.core.spi.JsonFactory;
import io.vertx.core.spi.json.JsonCodec;

/**
 * Makes Vert.x use its streaming JSON codec, which is its fallback when Jackson's data binding is missing. Vert.x loads
 * this class as a service.
 */
public final class StreamingCodec implements JsonFactory {
    private static final JsonCodec CODEC = new JacksonCodec();

    @Override
    public JsonCodec codec() {
        return CODEC;
    }
}
