package io.slotkeeper.admin;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.util.List;
import javax.net.ssl.SSLHandshakeException;

/** Texts about coordinators that do not answer. */
final class Reachability {
    /** How Java says that a connection was closed in place of an answer. */
    private static final String NO_HTTP = "header parser received no bytes";

    private Reachability() {}

    static CommandFailure none(List<String> failures) {
        return new CommandFailure(
                ExitCode.UNREACHABLE,
                "No coordinator can be reached: " + String.join(", ", failures)
                        + ". Start one, or name the right address with --coordinator http://HOST:PORT.");
    }

    static String reason(Throwable failure) {
        if (failure instanceof HttpTimeoutException) {
            return "timed out";
        }
        if (failure instanceof SSLHandshakeException) {
            return "no TLS with it: " + failure.getMessage() + "; --api-ca-file names who signed its certificate";
        }
        if (failure instanceof ConnectException) {
            String text = failure.getMessage();
            return text == null ? "connection refused" : text;
        }
        if (failure.getMessage() != null && failure.getMessage().contains(NO_HTTP)) {
            return "does not answer in HTTP; if it speaks TLS, write https://";
        }
        return failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    }
}
