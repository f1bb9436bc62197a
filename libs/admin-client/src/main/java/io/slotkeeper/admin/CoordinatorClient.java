package io.slotkeeper.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.net.UnderscoreTrust;
import io.slotkeeper.net.UrlAuthority;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;

/**
 * A blocking REST client that tries the coordinators in turn until one responds. Thread-safe.
 *
 * <p>A read is retried on every coordinator. A write is retried on the next coordinator only if the previous one
 * certainly did not carry it out. Otherwise its outcome is unknown, and the user must check the history before
 * retrying.
 *
 * <p>A coordinator without a leader may be cut off from the others. Its response to a read is used only if no
 * coordinator has a leader.
 */
public final class CoordinatorClient {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration BODY_GRACE = Duration.ofSeconds(2);

    private static final String LEADER_HEADER = "Slotkeeper-Leader";

    /** The JDK's message for a connection that was closed without a response. */
    private static final String NO_HTTP = "header parser received no bytes";

    private final List<URI> coordinators;
    private final ClientAccess access;
    private final HttpClient http;

    /** Coordinators whose last request failed. They are tried last, because a vanished host costs a whole timeout each time. */
    private final Set<URI> unreachable;

    /** Creates a client for one or more base URLs, which are tried in the given order. */
    public CoordinatorClient(List<URI> coordinators) {
        this(coordinators, ClientAccess.NONE);
    }

    /** Creates a client for coordinators that require a token or use TLS. */
    public CoordinatorClient(List<URI> coordinators, ClientAccess access) {
        this(coordinators, access, newHttpClient(coordinators, access), ConcurrentHashMap.newKeySet());
    }

    private CoordinatorClient(List<URI> coordinators, ClientAccess access, HttpClient http, Set<URI> unreachable) {
        this.coordinators = List.copyOf(coordinators);
        this.access = access;
        this.http = http;
        this.unreachable = unreachable;
    }

    private static HttpClient newHttpClient(List<URI> coordinators, ClientAccess access) {
        HttpClient.Builder http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT);
        trust(coordinators, access).ifPresent(http::sslContext);
        return http.build();
    }

    private static Optional<SSLContext> trust(List<URI> coordinators, ClientAccess access) {
        boolean plain = coordinators.stream().allMatch(coordinator -> "http".equals(coordinator.getScheme()));
        return plain ? Optional.of(new NoTls()) : access.trust().or(() -> UnderscoreTrust.defaultContext(coordinators));
    }

    /** Returns one client per coordinator. Each contacts only its own coordinator. */
    public List<CoordinatorClient> perCoordinator() {
        return coordinators.stream()
                .map(coordinator -> new CoordinatorClient(List.of(coordinator), access, http, unreachable))
                .toList();
    }

    /** Returns the base URLs. */
    public List<URI> coordinators() {
        return coordinators;
    }

    /** Returns the credentials for other connections to the same coordinators. */
    public ClientAccess access() {
        return new ClientAccess(access.token(), trust(coordinators, access));
    }

    /**
     * Sends a GET request and returns the response body.
     *
     * @param path the path and query, starting with a slash
     * @throws ProblemException if a coordinator refused the request
     * @throws CommandFailure if no coordinator is reachable
     */
    public String get(String path) {
        return send(new Call("GET", path, "", READ_TIMEOUT));
    }

    /** Like {@link #get}, and parses the response. */
    public JsonNode read(String path) {
        return Json.parse(get(path));
    }

    /**
     * Sends a POST request and returns the response body.
     *
     * @param body the JSON request body
     * @param timeout the timeout for the whole response
     * @throws ProblemException if a coordinator refused the request
     * @throws CommandFailure if no coordinator is reachable, or the outcome is unknown
     */
    public String post(String path, String body, Duration timeout) {
        return send(new Call("POST", path, body, timeout));
    }

    /** Like {@link #post(String, String, Duration)}. Fields that are null are not sent. */
    public String post(String path, ObjectNode body, Duration timeout) {
        return post(path, Json.write(body.deepCopy().removeNulls()), timeout);
    }

    /**
     * Sends a DELETE request. Behaves like {@link #post}, without a body.
     *
     * @param timeout the timeout for the whole response
     */
    public String delete(String path, Duration timeout) {
        return send(new Call("DELETE", path, "", timeout));
    }

    private String send(Call call) {
        List<String> failures = new ArrayList<>();
        Optional<ProblemException> unavailable = Optional.empty();
        Optional<Supplier<String>> leaderless = Optional.empty();
        List<URI> reachableFirst = new ArrayList<>(coordinators);
        reachableFirst.sort(Comparator.comparing(Set.copyOf(unreachable)::contains));
        for (URI coordinator : reachableFirst) {
            try {
                HttpResponse<String> response = sendTo(coordinator, call);
                boolean hasLeader = !response.headers().allValues(LEADER_HEADER).contains("none");
                if (!call.isRetryable() || hasLeader || response.statusCode() == HttpURLConnection.HTTP_UNAVAILABLE) {
                    return body(coordinator, response);
                }
                leaderless = leaderless.or(() -> Optional.of(() -> body(coordinator, response)));
            } catch (ProblemException e) {
                // A 503 means that this coordinator has no leader and did nothing. Another one may reach the leader.
                if (e.status() != HttpURLConnection.HTTP_UNAVAILABLE) {
                    throw e;
                }
                unavailable = Optional.of(e);
            } catch (IOException e) {
                failures.add(coordinator + " (" + reason(e) + ")");
            }
        }
        if (leaderless.isPresent()) {
            return leaderless.get().get();
        }
        if (unavailable.isPresent()) {
            throw unavailable.get();
        }
        throw noCoordinator(failures);
    }

    private static String body(URI coordinator, HttpResponse<String> response) {
        if (response.statusCode() / 100 == 2) {
            return response.body();
        }
        throw ProblemException.of(coordinator, response.statusCode(), response.body());
    }

    /** Applies the timeout to the whole response. The HTTP client's own timeout covers only the headers. */
    private HttpResponse<String> fetch(HttpRequest request, Duration timeout) throws IOException, InterruptedException {
        CompletableFuture<HttpResponse<String>> response = http.sendAsync(request, BodyHandlers.ofString());
        try {
            // Let the HTTP client time out first, because it knows whether the request was sent.
            return response.get(timeout.plus(BODY_GRACE).toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw (IOException) new HttpTimeoutException("the response is incomplete").initCause(e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        } finally {
            response.cancel(true);
        }
    }

    /** Sends the call to one coordinator. Throws {@code IOException} only if the call is safe to retry on another. */
    private HttpResponse<String> sendTo(URI coordinator, Call call) throws IOException {
        try {
            HttpResponse<String> response = fetch(request(coordinator, call), call.timeout());
            unreachable.remove(coordinator);
            return response;
        } catch (IOException e) {
            unreachable.add(coordinator);
            boolean notSent = e instanceof ConnectException
                    || e instanceof HttpConnectTimeoutException
                    || e instanceof SSLHandshakeException;
            if (notSent || call.isRetryable()) {
                throw e;
            }
            throw new CommandFailure(
                    ExitCode.OUTCOME_UNKNOWN,
                    "The request was sent to " + coordinator + ", but no response arrived (" + reason(e)
                            + "). It may have been carried out; check `slotkeeper history` before retrying.",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, "Interrupted while waiting for " + coordinator + ".", e);
        }
    }

    private HttpRequest request(URI coordinator, Call call) throws ConnectException {
        URI url = UrlAuthority.connectable(URI.create(coordinator.toString().replaceFirst("/$", "") + call.path()));
        HttpRequest.Builder request =
                HttpRequest.newBuilder(url).timeout(call.timeout()).header("Accept", "application/json");
        access.token().ifPresent(token -> request.header("Authorization", "Bearer " + token));
        switch (call.method()) {
            case "POST" ->
                request.header("Content-Type", "application/json").POST(BodyPublishers.ofString(call.body()));
            case "DELETE" -> request.DELETE();
            default -> request.GET();
        }
        return request.build();
    }

    /** Escapes one path segment. */
    public static String segment(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Returns the error for unreachable coordinators, given each one's URL and reason. */
    public static CommandFailure noCoordinator(List<String> failures) {
        return new CommandFailure(
                ExitCode.UNREACHABLE,
                "No coordinator can be reached: " + String.join(", ", failures)
                        + ". Start one, or specify the right address with --coordinator http://HOST:PORT.");
    }

    private static String reason(Throwable failure) {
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

    private record Call(String method, String path, String body, Duration timeout) {
        boolean isRetryable() {
            return method.equals("GET");
        }
    }
}
