package io.slotkeeper.transfer.backup;

import io.slotkeeper.resp.ServerReply;
import java.io.IOException;
import java.util.Set;

/** A permanent failure to restore keys, which no retry can fix. */
public final class RestoreFailure extends IOException {
    private static final long serialVersionUID = 1L;
    /** The error codes that neither waiting nor another node can fix. */
    private static final Set<String> PERMANENT_ERRORS = Set.of("OOM", "NOPERM", "NOAUTH", "WRONGPASS", "ERR");

    /** Creates a failure with the given message. */
    public RestoreFailure(String message) {
        super(message);
    }

    /** Returns the failure for an exhausted heap of this process. */
    public static IOException of(OutOfMemoryError cause) {
        return new IOException(
                "a value does not fit into the heap of this command: raise the limit, for example with SLOTKEEPER_JAVA_OPTS=-Xmx8g",
                cause);
    }

    /** Returns whether the server could not parse a value, typically because the server is too old for it. */
    public static boolean isUnreadable(ServerReply reply) {
        return reply.isError()
                && (reply.text().contains("DUMP payload") || reply.text().contains("Bad data format"));
    }

    /** Returns whether a retry would get the same error. */
    public static boolean isPermanent(ServerReply reply) {
        return PERMANENT_ERRORS.contains(reply.errorCode());
    }
}
