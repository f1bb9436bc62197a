package io.slotkeeper.admin;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.util.List;
import javax.net.ssl.SSLHandshakeException;

/** Builds the error messages for unreachable coordinators. */
public final class UnreachableErrors {
    /** The JDK's message for a connection that was closed without a response. */
    private static final String NO_HTTP = "header parser received no bytes";

    private UnreachableErrors() {}

    public static CommandFailure noCoordinator(List<String> failures) {
        return new CommandFailure(
                ExitCode.UNREACHABLE,
                "No coordinator can be reached: " + String.join(", ", failures)
                        + ". Start one, or specify the right address with --coordinator http://HOST:PORT.");
    }

    static String reason(Throwable failure) {
        if (failure instanceof HttpTimeoutException) {
            return "timed out";
        }
        if (failure instanceof SSLHandshakeException) {
            return "TLS handshake failed: " + failure.getMessage() + "; specify its CA with --api-ca-file";
        }
        if (failure.getCause() instanceof UnresolvedAddressException) {
            return "unknown host";
        }
        if (failure instanceof ConnectException) {
            String text = failure.getMessage();
            return text == null ? "connection refused" : text;
        }
        if (failure.getMessage() != null && failure.getMessage().contains(NO_HTTP)) {
            return "no HTTP response; if it uses TLS, use https://";
        }
        return failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    }
}
