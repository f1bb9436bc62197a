package io.slotkeeper.cli.command;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** An HTTP server that sends the given responses in order, repeats the last one, and records the requests. */
public final class FakeCoordinator implements AutoCloseable {
    private final HttpServer server;
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final Deque<Response> responses;

    /** An HTTP response. Status 0 closes the connection without a response. */
    public record Response(int status, String body) {}

    FakeCoordinator(int status, String body) throws IOException {
        this(new Response(status, body));
    }

    public FakeCoordinator(Response... responses) throws IOException {
        this.responses = new ArrayDeque<>(List.of(responses));
        this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Returns the recorded requests, each as {@code METHOD path body}. */
    public List<String> requests() {
        return requests;
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String requestBody = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            requests.add((exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + requestBody).strip());
            Response response = responses.size() > 1 ? responses.remove() : responses.element();
            if (response.status() == 0) {
                // Close without a response, so that the client cannot know the outcome of its request.
                return;
            }
            byte[] bytes = response.body().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(response.status(), bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
