package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.Credentials;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Hears when somebody deletes all keys of the target, and so the copies that have arrived: the server tells that to everybody who lets it
 * track keys (since Redis 6). A server that refuses that is not watched.
 */
final class FlushWatch {
    private static final String NAME = "slotkeeper-flush-watch";
    /** Of all single keys those with this prefix would be told: none. */
    private static final String NO_KEY = "slotkeeper:no such key";
    /** Begins what the server tells without having been asked. */
    private static final byte PUSH = '>';

    private FlushWatch() {}

    /**
     * Begins to watch.
     *
     * @param target a connection of its own
     * @param flushed hears what has happened
     * @return done when nothing will be missed
     */
    static Future<Void> begin(NetSocket target, Optional<Credentials> credentials, Consumer<String> flushed) {
        return Dialogue.named(target, credentials, NAME)
                .compose(in -> Dialogue.tell(
                        target,
                        new RespWriter()
                                .command("HELLO", "3")
                                .command("CLIENT", "TRACKING", "ON", "BCAST", "PREFIX", NO_KEY)))
                .onSuccess(on -> {
                    target.handler(told -> {
                        if (isPushed(told)) {
                            flushed.accept("the target's data set was deleted");
                        }
                    });
                    target.closeHandler(end -> flushed.accept("the connection that watches the target broke"));
                });
    }

    private static boolean isPushed(Buffer told) {
        for (int i = 0; i < told.length(); i++) {
            if (told.getByte(i) == PUSH) {
                return true;
            }
        }
        return false;
    }
}
