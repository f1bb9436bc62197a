package io.slotkeeper.client;

import io.slotkeeper.net.UrlAuthority;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.net.http.WebSocketHandshakeException;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/** Opens the slot map stream, and fetches snapshots, from one coordinator at a time. Methods block. Not thread-safe. */
final class CoordinatorLink {
    static final Duration TIMEOUT = Duration.ofSeconds(5);
    /**
     * Allows for one lost SYN. A coordinator whose host has disappeared drops packets, and the next coordinator must be
     * reached before commands give up after 5 s.
     */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    private static final String SUBPROTOCOL = "slotkeeper.v1.json";
    private static final String AUTHORIZATION = "Authorization";
    private static final char ASCII_DEL = 0x7f;
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int SERVER_ERROR = 500;

    /** The JDK's message for a connection that was closed without an HTTP response. */
    private static final String NO_HTTP = "header parser received no bytes";

    private final Coordinators coordinators;
    private final Duration timeout;
    private final HttpClient http;

    /** Signals that a coordinator cannot serve the slot map at the moment. */
    static final class RefusedException extends Exception {
        private final transient Trouble trouble;

        private RefusedException(Trouble trouble, Throwable cause) {
            super(trouble.toString(), cause);
            this.trouble = trouble;
        }

        Trouble trouble() {
            return trouble;
        }
    }

    /** Creates a link. The response headers may take up to {@code timeout}, and the whole response twice as long. */
    CoordinatorLink(Coordinators coordinators, Duration timeout) {
        this.coordinators = coordinators;
        this.timeout = timeout;
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT);
        coordinators.trust().ifPresent(builder::sslContext);
        this.http = builder.build();
    }

    /** Opens the stream after version {@code since}, or with a snapshot if {@code since} is -1. */
    void open(URI coordinator, long since, StreamConnection connection) throws RefusedException, InterruptedException {
        String query = since < 0 ? "" : "?since=" + since;
        // http becomes ws, https becomes wss.
        URI address = URI.create("ws" + baseUrl(coordinator).substring("http".length()) + "/v1/slots/stream" + query);
        var socket = http.newWebSocketBuilder().subprotocols(SUBPROTOCOL).connectTimeout(timeout);
        token(coordinator).ifPresent(token -> socket.header(AUTHORIZATION, token));
        response(coordinator, socket.buildAsync(address, connection));
    }

    /** Fetches the coordinator's current slot map. */
    SlotFrame snapshot(URI coordinator) throws RefusedException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(baseUrl(coordinator) + "/v1/slots"))
                .timeout(timeout);
        token(coordinator).ifPresent(token -> request.header(AUTHORIZATION, token));
        HttpResponse<String> response = response(coordinator, http.sendAsync(request.build(), BodyHandlers.ofString()));
        if (response.statusCode() != 200) {
            throw refused(coordinator, response.statusCode(), null);
        }
        try {
            return FrameReader.read(response.body(), coordinators.outside());
        } catch (IOException e) {
            throw new RefusedException(notSlotkeeper(coordinator, e.getMessage()), e);
        }
    }

    private static String baseUrl(URI coordinator) throws RefusedException {
        try {
            return UrlAuthority.connectable(coordinator).toString();
        } catch (ConnectException e) {
            throw new RefusedException(new Trouble(coordinator, Trouble.Kind.UNREACHABLE, e.getMessage()), e);
        }
    }

    static Trouble notSlotkeeper(URI coordinator, String detail) {
        return new Trouble(
                coordinator,
                Trouble.Kind.NOT_A_COORDINATOR,
                "the server is not a Slotkeeper coordinator, or uses an incompatible protocol version (" + detail
                        + ")");
    }

    private Optional<String> token(URI coordinator) throws RefusedException {
        try {
            Optional<String> token = coordinators.token();
            // Validate the token here, because the JDK would reject the header with a message that contains the token.
            if (token.filter(text -> text.isEmpty() || !text.chars().allMatch(c -> c > ' ' && c < ASCII_DEL))
                    .isPresent()) {
                String text =
                        "the API token is empty, or contains whitespace or characters that are not printable ASCII";
                throw new RefusedException(new Trouble(coordinator, Trouble.Kind.TOKEN, text), null);
            }
            return token.map(text -> "Bearer " + text);
        } catch (IOException e) {
            String text = "the token file cannot be read (" + e + ")";
            throw new RefusedException(new Trouble(coordinator, Trouble.Kind.TOKEN, text), e);
        }
    }

    private <T> T response(URI coordinator, CompletableFuture<T> pending)
            throws RefusedException, InterruptedException {
        try {
            // The timeout of the JDK's HTTP client covers only the response headers.
            return pending.get(2 * timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            pending.cancel(true);
            throw e;
        } catch (TimeoutException e) {
            pending.cancel(true);
            String text = "the response did not complete within " + 2 * timeout.toMillis() + " ms";
            throw new RefusedException(new Trouble(coordinator, Trouble.Kind.UNREACHABLE, text), e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof WebSocketHandshakeException rejected) {
                throw refused(coordinator, rejected.getResponse().statusCode(), e);
            }
            String text = explain(e.getCause());
            throw new RefusedException(new Trouble(coordinator, Trouble.Kind.UNREACHABLE, text), e);
        }
    }

    private static RefusedException refused(URI coordinator, int status, Throwable cause) {
        if (status == UNAUTHORIZED || status == FORBIDDEN) {
            String text = "the API token is missing or was rejected (status " + status + ")";
            return new RefusedException(new Trouble(coordinator, Trouble.Kind.TOKEN, text), cause);
        }
        return new RefusedException(
                status >= SERVER_ERROR
                        ? new Trouble(coordinator, Trouble.Kind.UNREACHABLE, "not ready (status " + status + ")")
                        : notSlotkeeper(coordinator, "status " + status),
                cause);
    }

    /** Turns the exception of a failed request to a coordinator into a short explanation. */
    static String explain(Throwable failure) {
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
