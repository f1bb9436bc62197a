package io.slotkeeper.bus.connection;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A local handler for one address, and the Vert.x context on which it runs. */
record MessageHandler(Context context, Function<byte[], Future<byte[]>> function) {
    private static final Logger LOG = LoggerFactory.getLogger(MessageHandler.class);
    private static final byte[] NO_REPLY = {};

    static MessageHandler ofListener(Context context, Consumer<byte[]> listener) {
        return new MessageHandler(context, message -> {
            listener.accept(message);
            return Future.succeededFuture(NO_REPLY);
        });
    }

    /** Delivers a one-way message. No reply is expected, so the caller's context is not woken again. */
    void deliver(byte[] message) {
        context.runOnContext(v -> Future.succeededFuture(message)
                .compose(function)
                .onFailure(e -> LOG.error("A message handler failed", e)));
    }
}
