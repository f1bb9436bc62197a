package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.node.Credentials;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Detects a flush of the target, which would delete the keys that have already been copied. Since Redis 6, a server
 * announces a flush to every client that has enabled {@code CLIENT TRACKING}. If the target refuses tracking, flushes
 * are not detected.
 */
final class FlushDetector {
    private static final String CONNECTION_NAME = "slotkeeper-flush-watch";
    /** A tracking prefix that matches no key, so that the server announces only flushes. */
    private static final String UNUSED_PREFIX = "slotkeeper:no such key";
    /** The first byte of a RESP3 push message. */
    private static final byte PUSH = '>';

    private FlushDetector() {}

    /**
     * Starts watching the target.
     *
     * @param target a dedicated connection to the target
     * @param failureListener receives the reason when the target is flushed or the connection is closed
     * @return a future that completes once no later flush can be missed
     */
    static Future<Void> start(NetSocket target, Optional<Credentials> credentials, Consumer<String> failureListener) {
        return RawCommands.logInToTarget(target, credentials, CONNECTION_NAME)
                .compose(in -> RawCommands.sendAndDiscard(
                        target,
                        new RespWriter()
                                .command("HELLO", "3")
                                .command("CLIENT", "TRACKING", "ON", "BCAST", "PREFIX", UNUSED_PREFIX)))
                .onSuccess(on -> {
                    target.handler(chunk -> {
                        if (containsPush(chunk)) {
                            failureListener.accept("the target's data set was flushed");
                        }
                    });
                    target.closeHandler(end ->
                            failureListener.accept("the connection that watches the target for flushes was closed"));
                });
    }

    private static boolean containsPush(Buffer chunk) {
        for (int i = 0; i < chunk.length(); i++) {
            if (chunk.getByte(i) == PUSH) {
                return true;
            }
        }
        return false;
    }
}
