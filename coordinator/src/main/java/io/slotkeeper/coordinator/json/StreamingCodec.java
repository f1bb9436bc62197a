package io.slotkeeper.coordinator.json;

import io.vertx.core.json.jackson.JacksonCodec;
import io.vertx.core.spi.JsonFactory;
import io.vertx.core.spi.json.JsonCodec;

/** Has Vert.x use the codec that it uses where Jackson's data binding is missing. Found as a service. */
public final class StreamingCodec implements JsonFactory {
    private static final JsonCodec CODEC = new JacksonCodec();

    @Override
    public JsonCodec codec() {
        return CODEC;
    }
}
