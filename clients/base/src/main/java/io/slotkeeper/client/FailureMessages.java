package io.slotkeeper.client;

import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import javax.net.ssl.SSLException;

/** Turns the exception of a failed request to a coordinator into a short explanation. */
final class FailureMessages {
    /** The JDK's message for a connection that was closed without an HTTP response. */
    private static final String NO_HTTP = "header parser received no bytes";

    private FailureMessages() {}

    static String of(Throwable failure) {
        if (failure instanceof HttpTimeoutException) {
            return "timed out";
        }
        if (failure instanceof SSLException) {
            return "TLS error: " + failure.getMessage();
        }
        if (failure instanceof UnresolvedAddressException || failure.getCause() instanceof UnresolvedAddressException) {
            return "unknown host";
        }
        if (failure instanceof ConnectException) {
            return failure.getMessage() == null ? "connection refused" : failure.getMessage();
        }
        if (failure.getMessage() != null && failure.getMessage().contains(NO_HTTP)) {
            return "no HTTP response; if the coordinator uses TLS, use an https:// address";
        }
        return failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    }
}
