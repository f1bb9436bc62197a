package io.slotkeeper.bus.line;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What is served in this process at one address, and the context on which it runs. */
record Extension(Context context, Function<byte[], Future<byte[]>> answers) {
    private static final Logger LOG = LoggerFactory.getLogger(Extension.class);
    private static final byte[] NO_ANSWER = {};

    static Extension listening(Context context, Consumer<byte[]> listener) {
        return new Extension(context, message -> {
            listener.accept(message);
            return Future.succeededFuture(NO_ANSWER);
        });
    }

    /** Nobody waits for an answer, so the caller's context is not woken again. */
    void tell(byte[] message) {
        context.runOnContext(v -> Future.succeededFuture(message)
                .compose(answers)
                .onFailure(e -> LOG.error("A message could not be taken in", e)));
    }
}
