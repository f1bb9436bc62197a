package io.slotkeeper.client.vertx;

import io.slotkeeper.client.Resend;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.impl.CommandImpl;
import io.vertx.redis.client.impl.RequestImpl;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Classifies requests, using Vert.x's internal request and command classes. */
final class Requests {
    /**
     * Write commands that Vert.x misclassifies as reads. It classifies a command by the flags of its last key, if it
     * knows any key.
     */
    private static final Set<String> MISCLASSIFIED_WRITES = Set.of(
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

    /**
     * The reads among the commands for which Vert.x finds no key. Its own flag is unsafe there: it also marks
     * {@code SHUTDOWN} and unknown commands as reads.
     */
    private static final Set<String> KEYLESS_READS =
            Set.of("dbsize", "echo", "info", "keys", "ping", "randomkey", "scan", "sort_ro", "time", "xread");

    private Requests() {}

    /** Returns the command's name in lower case. */
    static String nameOf(Request request) {
        return request.command().toString().toLowerCase(Locale.ROOT);
    }

    /** Returns whether a request needs Vert.x's own cluster client: subscriptions and transactions. */
    static boolean needsAConnection(Request request) {
        CommandImpl command = (CommandImpl) request.command();
        return command.isPubSub() || command.isTransactional();
    }

    /** Returns the request's keys, or an empty list if only a server can determine them. */
    static List<byte[]> keysOf(Request request) {
        return ((CommandImpl) request.command()).needsGetKeys() ? List.of() : ((RequestImpl) request).keys();
    }

    static boolean isReadOnly(Request request) {
        if (keysOf(request).isEmpty()) {
            return KEYLESS_READS.contains(request.command().toString());
        }
        return !MISCLASSIFIED_WRITES.contains(request.command().toString())
                && ((CommandImpl) request.command()).isReadOnly(((RequestImpl) request).getArgs());
    }

    static boolean mayRunTwice(Request request, Resend resend) {
        return resend.allows(
                request.command().toString(), isReadOnly(request), ((RequestImpl) request).getArgs().stream());
    }
}
