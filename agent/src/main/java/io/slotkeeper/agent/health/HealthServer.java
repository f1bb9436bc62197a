package io.slotkeeper.agent.health;

import io.slotkeeper.bus.access.Access;
import io.slotkeeper.bus.access.Role;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Serves {@code /health/live}, {@code /health/ready} and {@code /metrics}. Live means that the event loop runs. Ready
 * means that the node responds and is usable. Metrics require the same read token as the coordinators.
 *
 * <p>{@code /primary} and {@code /replica} are health checks for load balancers. They return 200 while the node has that
 * {@link ServingRole}, and 503 otherwise. The header {@value #PENDING} marks the 503 of an agent that does not know yet whether its
 * node may serve, so that a load balancer can keep its last decision while the agent restarts.
 */
public final class HealthServer {
    private static final String PENDING = "Slotkeeper-Pending";
    private static final Set<HttpMethod> CHECK_METHODS = Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);

    private final String host;
    private final Access access;
    private final Supplier<Optional<String>> notReady;
    private final Supplier<Optional<ServingRole>> role;
    private final Supplier<String> scrape;
    private final HttpServer server;

    /**
     * Creates the server without listening.
     *
     * @param host the bind address
     * @param access the access control; closed with the server
     * @param notReady supplies the reason why the agent is not ready; empty if it is ready
     * @param role supplies the node's current role; empty while it is pending
     * @param scrape supplies all metrics in the Prometheus text format
     */
    public HealthServer(
            Vertx vertx,
            String host,
            Access access,
            Supplier<Optional<String>> notReady,
            Supplier<Optional<ServingRole>> role,
            Supplier<String> scrape) {
        this.host = host;
        this.access = access;
        this.notReady = notReady;
        this.role = role;
        this.scrape = scrape;
        HttpServerOptions options = new HttpServerOptions().setHost(host);
        access.secure(options);
        this.server = vertx.createHttpServer(options);
    }

    /** Starts listening. If the port is in use, fails with a message that names the port and the fix. */
    public Future<Void> start(int port) {
        return server.requestHandler(this::route)
                .listen(port, host)
                .<Void>mapEmpty()
                .recover(e -> Future.failedFuture(new IllegalStateException(
                        "the agent's HTTP port " + port + " cannot be used on " + host + " (" + e.getMessage()
                                + "); give another --http-port, or 0 for none",
                        e)));
    }

    /** Stops listening. */
    public Future<Void> stop() {
        access.close();
        return server.close();
    }

    private void route(HttpServerRequest request) {
        switch (request.path()) {
            case "/health/live" -> text(request, 200, "live");
            case "/health/ready" ->
                notReady.get().ifPresentOrElse(reason -> text(request, 503, reason), () -> text(request, 200, "ready"));
            case "/primary" -> checkRole(request, ServingRole.PRIMARY);
            case "/replica" -> checkRole(request, ServingRole.REPLICA);
            case "/metrics" -> metrics(request);
            default ->
                text(
                        request,
                        404,
                        "not found; the available paths are /health/live, /health/ready, /primary, /replica and /metrics");
        }
    }

    private void checkRole(HttpServerRequest request, ServingRole wanted) {
        if (CHECK_METHODS.contains(request.method())) {
            Optional<ServingRole> known = role.get();
            if (known.isEmpty()) {
                request.response().putHeader(PENDING, "true");
            }
            ServingRole current = known.orElse(ServingRole.NONE);
            request.response().putHeader("Cache-Control", "no-store");
            text(request, current == wanted ? 200 : 503, current.label());
        } else {
            request.response().putHeader("Allow", "GET, HEAD, OPTIONS");
            text(request, 405, "use GET, HEAD or OPTIONS");
        }
    }

    private void metrics(HttpServerRequest request) {
        Optional<String> authorization = Optional.ofNullable(request.getHeader(HttpHeaders.AUTHORIZATION));
        if (access.check(authorization, Role.READ) == Access.Verdict.ALLOWED) {
            request.response().putHeader("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
            request.response().end(scrape.get());
        } else {
            request.response().putHeader("WWW-Authenticate", "Bearer realm=\"slotkeeper\"");
            text(
                    request,
                    401,
                    "a token from the agent's --api-tokens-file is required: send Authorization: Bearer TOKEN");
        }
    }

    private static void text(HttpServerRequest request, int status, String text) {
        request.response()
                .setStatusCode(status)
                .putHeader("Content-Type", "text/plain; charset=utf-8")
                .end(text + "\n");
    }
}
