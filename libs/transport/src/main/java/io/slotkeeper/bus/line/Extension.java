package io.slotkeeper.bus.line;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A local handler for one address, and the Vert.x context on which it runs. */
record Extension(Context context, Function<byte[], Future<byte[]>> answers) {
    private static final Logger LOG = LoggerFactory.getLogger(Extension.class);
    private static final byte[] NO_ANSWER = {};

    static Extension listening(Context context, Consumer<byte[]> listener) {
        return new Extension(context, message -> {
            listener.accept(message);
            return Future.succeededFuture(NO_ANSWER);
        });
    }

    /** Delivers a one-way message. No reply is expected, so the caller's context is not woken again. */
    void tell(byte[] message) {
        context.runOnContext(v -> Future.succeededFuture(message)
                .compose(answers)
                .onFailure(e -> LOG.error("A message handler failed", e)));
    }
}
