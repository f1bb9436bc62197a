package io.slotkeeper.client;

import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import javax.net.ssl.SSLException;

/** Says in words why a coordinator did not answer. */
final class Reasons {
    /** How Java says that a connection was closed in place of an answer. */
    private static final String NO_HTTP = "header parser received no bytes";

    private Reasons() {}

    static String of(Throwable failure) {
        if (failure instanceof HttpTimeoutException) {
            return "timed out";
        }
        if (failure instanceof SSLException) {
            return "no TLS with it: " + failure.getMessage();
        }
        if (failure instanceof UnresolvedAddressException || failure.getCause() instanceof UnresolvedAddressException) {
            return "its host is unknown";
        }
        if (failure instanceof ConnectException) {
            return failure.getMessage() == null ? "connection refused" : failure.getMessage();
        }
        if (failure.getMessage() != null && failure.getMessage().contains(NO_HTTP)) {
            return "it does not answer in HTTP; if it speaks TLS, write https://";
        }
        return failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    }
}
