package io.slotkeeper.client;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocketHandshakeException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Opens streams and reads the map at one coordinator after the other. Methods block; used by one thread. */
final class CoordinatorLink {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    /** Allows one lost SYN. A vanished coordinator drops packets, and the next one must be reached before commands give up after 5 s. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    private static final String SUBPROTOCOL = "slotkeeper.v1.json";
    private static final String AUTHORIZATION = "Authorization";
    private static final char DELETE = 0x7f;
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int SERVER_ERROR = 500;

    private final Coordinators coordinators;
    private final Duration timeout;
    private final HttpClient http;

    /** The coordinator does not serve now. */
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

    CoordinatorLink(Coordinators coordinators) {
        this(coordinators, TIMEOUT);
    }

    /** The headers of an answer may take as long as {@code timeout}, a whole answer twice that. */
    CoordinatorLink(Coordinators coordinators, Duration timeout) {
        this.coordinators = coordinators;
        this.timeout = timeout;
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT);
        coordinators.trust().ifPresent(builder::sslContext);
        this.http = builder.build();
    }

    /** Opens the stream; {@code since} is -1 for a snapshot first. */
    void open(URI coordinator, long since, StreamConnection connection) throws RefusedException, InterruptedException {
        String query = since < 0 ? "" : "?since=" + since;
        // http becomes ws, https becomes wss.
        URI address = URI.create("ws" + coordinator.toString().substring("http".length()) + "/v1/slots/stream" + query);
        var socket = http.newWebSocketBuilder().subprotocols(SUBPROTOCOL).connectTimeout(timeout);
        token(coordinator).ifPresent(token -> socket.header(AUTHORIZATION, token));
        answer(coordinator, socket.buildAsync(address, connection));
    }

    /** Reads the map as it is there. */
    SlotFrame snapshot(URI coordinator) throws RefusedException, InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(coordinator + "/v1/slots")).timeout(timeout);
        token(coordinator).ifPresent(token -> request.header(AUTHORIZATION, token));
        HttpResponse<String> answer = answer(coordinator, http.sendAsync(request.build(), BodyHandlers.ofString()));
        if (answer.statusCode() != 200) {
            throw refused(coordinator, answer.statusCode(), null);
        }
        try {
            return FrameReader.read(answer.body(), coordinators.outside());
        } catch (IOException e) {
            throw new RefusedException(notSlotkeeper(coordinator, e.getMessage()), e);
        }
    }

    static Trouble notSlotkeeper(URI coordinator, String detail) {
        return new Trouble(
                coordinator,
                Trouble.Kind.NOT_A_COORDINATOR,
                "what answers there is no Slotkeeper coordinator, or speaks another version (" + detail + ")");
    }

    private Optional<String> token(URI coordinator) throws RefusedException {
        try {
            Optional<String> token = coordinators.token();
            // Java would refuse such a header with a message that holds it.
            if (token.filter(text -> text.isEmpty() || !text.chars().allMatch(c -> c > ' ' && c < DELETE))
                    .isPresent()) {
                String text = "the token is empty, or holds more than one word of plain characters";
                throw new RefusedException(new Trouble(coordinator, Trouble.Kind.TOKEN, text), null);
            }
            return token.map(text -> "Bearer " + text);
        } catch (IOException e) {
            String text = "the file of the token cannot be read (" + e + ")";
            throw new RefusedException(new Trouble(coordinator, Trouble.Kind.TOKEN, text), e);
        }
    }

    private <T> T answer(URI coordinator, CompletableFuture<T> pending) throws RefusedException, InterruptedException {
        try {
            // Java's own time limit ends with the headers.
            return pending.get(2 * timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            pending.cancel(true);
            throw e;
        } catch (TimeoutException e) {
            pending.cancel(true);
            String text = "its answer did not end within " + 2 * timeout.toMillis() + " ms";
            throw new RefusedException(new Trouble(coordinator, Trouble.Kind.UNREACHABLE, text), e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof WebSocketHandshakeException answered) {
                throw refused(coordinator, answered.getResponse().statusCode(), e);
            }
            String text = Reasons.of(e.getCause());
            throw new RefusedException(new Trouble(coordinator, Trouble.Kind.UNREACHABLE, text), e);
        }
    }

    private static RefusedException refused(URI coordinator, int status, Throwable cause) {
        if (status == UNAUTHORIZED || status == FORBIDDEN) {
            String text = "it wants a token that it knows (status " + status + ")";
            return new RefusedException(new Trouble(coordinator, Trouble.Kind.TOKEN, text), cause);
        }
        return new RefusedException(
                status >= SERVER_ERROR
                        ? new Trouble(coordinator, Trouble.Kind.UNREACHABLE, "it is not ready (status " + status + ")")
                        : notSlotkeeper(coordinator, "status " + status),
                cause);
    }
}
