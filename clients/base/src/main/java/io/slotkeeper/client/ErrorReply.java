package io.slotkeeper.client;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Classifies Redis error replies for the adapters' retry logic. */
public final class ErrorReply {
    /**
     * The error codes with which a node rejects a command without running it, and after which a retry may succeed. In
     * order: the node is fenced or has too few replicas, the cluster is down, the slot is being migrated, the
     * replication link is down, the node is loading its data, and the node has just been demoted.
     */
    private static final List<String> TRANSIENT_CODES =
            List.of("NOREPLICAS", "CLUSTERDOWN", "TRYAGAIN", "MASTERDOWN", "LOADING", "READONLY");

    private static final int MAX_CAUSES = 10;

    /** The error for a blocking command whose node was demoted. {@code CLIENT UNBLOCK} produces a different text. */
    private static final String DEMOTED = "UNBLOCKED force unblock";

    /** The other errors with which a node rejects a single command, and keeps the connection open. */
    private static final List<String> REJECTIONS =
            List.of("NOPERM ", "OOM ", "MISCONF ", "BUSY ", "ERR unknown command", "ERR unknown subcommand");

    private ErrorReply() {}

    /** Returns whether a client's exception, or one of its causes, is a rejection that leaves the connection intact. */
    static boolean isRejection(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .map(Throwable::getMessage)
                .filter(Objects::nonNull)
                .anyMatch(message -> !endsConnection(message)
                        && (didNotRun(message) || REJECTIONS.stream().anyMatch(message::startsWith)));
    }

    /**
     * Returns whether the node closes the connection after this reply, so that the connection must not be reused. Redis
     * does so when it demotes a node on which a command is blocked.
     *
     * @param message the error reply without the leading {@code -}; may be null
     */
    public static boolean endsConnection(String message) {
        return message != null && message.startsWith(DEMOTED);
    }

    /**
     * Returns whether an error proves that the command has not run: a transient error, a redirection, or an aborted
     * transaction. After any other error a command may have written, as a script that fails halfway does.
     *
     * @param message the error reply without the leading {@code -}; may be null
     */
    public static boolean didNotRun(String message) {
        return message != null && (isTransient(message) || isRedirection(message) || message.startsWith("EXECABORT "));
    }

    /**
     * Returns whether an error is transient: the node did not run the command, and a retry may succeed shortly.
     *
     * <p>The transient errors are {@code NOREPLICAS}, {@code CLUSTERDOWN}, {@code TRYAGAIN}, {@code MASTERDOWN},
     * {@code LOADING}, {@code READONLY}, and the {@code UNBLOCKED} error of a demoted node. Redirections
     * ({@code MOVED}, {@code ASK}) are not included.
     *
     * @param message the error reply without the leading {@code -}; may be null
     */
    public static boolean isTransient(String message) {
        return message != null
                && (message.startsWith(DEMOTED)
                        || TRANSIENT_CODES.stream()
                                .anyMatch(code -> message.equals(code) || message.startsWith(code + " ")));
    }

    /** Returns whether an error reply is {@code MOVED} or {@code ASK}. */
    public static boolean isRedirection(String message) {
        return message.startsWith("MOVED ") || message.startsWith("ASK ");
    }
}
