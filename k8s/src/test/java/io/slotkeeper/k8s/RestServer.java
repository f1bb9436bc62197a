package io.slotkeeper.k8s;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;

/** A fake HTTP server that returns prepared responses. */
public final class RestServer implements AutoCloseable {
    private final HttpServer server;
    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<String> bodies = new CopyOnWriteArrayList<>();
    private final Set<String> authorizations = new CopyOnWriteArraySet<>();

    private record Answer(int status, String body, Runnable callback) {}

    /** Starts the server on a free port of 127.0.0.1. */
    public RestServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    /** Returns the base URL. */
    public URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    /** Sets the response to a request, which is given as {@code METHOD PATH}. */
    public void answer(String request, int status, String body) {
        answer(request, status, body, () -> {});
    }

    /** Sets the response to a request, and a callback that runs before the response is sent. */
    public void answer(String request, int status, String body, Runnable callback) {
        answers.put(request, new Answer(status, body, callback));
    }

    /** Returns a JSON problem document. */
    public static String problem(String code, String text) {
        return "{\"code\":\"" + code + "\",\"title\":\"x\",\"detail\":\"" + text + "\"}";
    }

    /** Returns the Authorization headers that were received. */
    public Set<String> authorizations() {
        return authorizations;
    }

    /** Returns the requests that were received. */
    public List<String> requests() {
        return requests;
    }

    /** Returns the request bodies, in order. */
    public List<String> bodies() {
        return bodies;
    }

    private void answer(HttpExchange exchange) throws IOException {
        String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
        requests.add(request);
        bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        Optional.ofNullable(exchange.getRequestHeaders().getFirst("Authorization"))
                .ifPresent(authorizations::add);
        Answer answer = answers.getOrDefault(
                request, new Answer(404, problem("UNKNOWN_PATH", "there is no " + request), () -> {}));
        byte[] body = answer.body().getBytes(StandardCharsets.UTF_8);
        answer.callback().run();
        try (exchange) {
            exchange.sendResponseHeaders(answer.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
