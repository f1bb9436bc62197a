package io.slotkeeper.system;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * A client for the coordinators' REST API. A GET tries the next coordinator when one does not respond, or refuses
 * because it has no leader. Thread-safe.
 */
final class Rest {
    static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    /**
     * The timeout when another coordinator is left to try. A partitioned coordinator does not refuse the connection, so
     * the request would hang.
     */
    private static final Duration FALLBACK_TIMEOUT = Duration.ofSeconds(3);

    private final List<String> bases;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** An HTTP response. The body is null if it is empty. */
    record Response(int status, JsonNode body, HttpHeaders headers) {
        String code() {
            return body == null ? "" : body.path("code").asText();
        }

        /** A coordinator without a leader refuses what another one may be able to serve. */
        boolean refersToAnotherCoordinator() {
            return status == 503 && headers.firstValue("Slotkeeper-Leader").equals(Optional.of("none"));
        }

        @Override
        public String toString() {
            return status + " " + body;
        }
    }

    /** Creates a client for the coordinators with these base URLs. */
    Rest(List<String> bases) {
        this.bases = List.copyOf(bases);
    }

    /** Returns the base URLs in the format of {@code --coordinator}. */
    String base() {
        return String.join(",", bases);
    }

    /** Sends a GET and returns the body. Fails unless the status is 200. */
    JsonNode get(String path) {
        Response answer = exchange(path);
        if (answer.status() != 200) {
            throw new AssertionError("GET " + path + " returned " + answer);
        }
        return answer.body();
    }

    /** Sends a GET with the given header names and values, and returns the response whatever its status. */
    Response exchange(String path, String... headers) {
        for (String base : bases.subList(0, bases.size() - 1)) {
            try {
                Response answer = exchangeWith(request(base, path).timeout(FALLBACK_TIMEOUT), headers);
                if (!answer.refersToAnotherCoordinator()) {
                    return answer;
                }
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof IOException)) {
                    throw e;
                }
            }
        }
        return exchangeWith(request(bases.get(bases.size() - 1), path), headers);
    }

    private Response exchangeWith(HttpRequest.Builder request, String... headers) {
        if (headers.length > 0) {
            request.headers(headers);
        }
        return join(http.sendAsync(request.build(), BodyHandlers.ofString()).thenApply(Rest::answer));
    }

    /** Sends a POST to the first coordinator, and returns the response whatever its status. */
    Response post(String path, String body) {
        HttpRequest post = request(bases.get(0), path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return join(http.sendAsync(post, BodyHandlers.ofString()).thenApply(Rest::answer));
    }

    /** Requests a {@code failover} or {@code switchover} from the first coordinator. The body may be empty. */
    CompletableFuture<Response> promote(String kind, String shard, String body) {
        HttpRequest.Builder request = request(bases.get(0), "/v1/shards/" + shard + "/" + kind);
        HttpRequest post = body.isEmpty()
                ? request.POST(HttpRequest.BodyPublishers.noBody()).build()
                : request.header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build();
        return http.sendAsync(post, BodyHandlers.ofString()).thenApply(Rest::answer);
    }

    /** Calls {@link #promote} and waits for the response. */
    Response promoteNow(String kind, String shard, String body) {
        return join(promote(kind, shard, body));
    }

    private HttpRequest.Builder request(String base, String path) {
        return HttpRequest.newBuilder(URI.create(base + path)).timeout(TIMEOUT);
    }

    private static Response join(CompletableFuture<Response> answer) {
        return answer.join();
    }

    private static Response answer(java.net.http.HttpResponse<String> response) {
        return new Response(response.statusCode(), parse(response.body()), response.headers());
    }

    static JsonNode parse(String text) {
        try {
            return text.isBlank() ? null : JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("not JSON: " + text, e);
        }
    }
}
