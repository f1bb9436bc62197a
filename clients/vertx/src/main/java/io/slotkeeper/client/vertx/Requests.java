package io.slotkeeper.client.vertx;

import io.slotkeeper.client.Resend;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.impl.CommandImpl;
import io.vertx.redis.client.impl.RequestImpl;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/** What Vert.x knows about a request beyond its public interface. */
final class Requests {
    /** Writes that Vert.x takes for reads: it judges a command by what its last key is marked as, if it knows of any. */
    private static final Set<String> TAKEN_FOR_READS = Set.of(
            "acl",
            "bitop",
            "config",
            "function",
            "georadius",
            "georadiusbymember",
            "geosearchstore",
            "pfmerge",
            "publish",
            "script",
            "sdiffstore",
            "sinterstore",
            "sort",
            "spublish",
            "sunionstore",
            "xgroup",
            "xreadgroup",
            "zdiffstore",
            "zinterstore",
            "zrangestore",
            "zunionstore");

    private Requests() {}

    /** Subscriptions and transactions; and scripts and the like, whose keys only a node can tell. */
    static boolean needsAConnection(Request request) {
        CommandImpl command = (CommandImpl) request.command();
        return command.isPubSub() || command.isTransactional() || command.needsGetKeys();
    }

    static boolean isReadOnly(Request request) {
        return !TAKEN_FOR_READS.contains(request.command().toString())
                && ((CommandImpl) request.command()).isReadOnly(((RequestImpl) request).getArgs());
    }

    static boolean mayRunTwice(Request request, Resend resend) {
        return resend.allows(request.command().toString(), isReadOnly(request), word -> ((RequestImpl) request)
                .getArgs().stream()
                        .anyMatch(argument -> argument.length == word.length()
                                && new String(argument, StandardCharsets.ISO_8859_1).equalsIgnoreCase(word)));
    }
}
