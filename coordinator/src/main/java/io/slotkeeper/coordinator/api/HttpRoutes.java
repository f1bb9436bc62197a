package io.slotkeeper.coordinator.api;

import io.slotkeeper.coordinator.publish.SlotMapPublisher;
import io.slotkeeper.coordinator.publish.SubscriberGroup;
import io.slotkeeper.core.overview.MapStanding;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Collects all endpoints and builds the router for them. */
final class HttpRoutes {
    /** The maximum size of a request body. */
    static final int MAX_BODY_BYTES = 64 * 1024;

    /** IP addresses, and names without a dot such as localhost. */
    private static final Pattern NOT_IN_PUBLIC_DNS = Pattern.compile("[0-9.]+|[^.]+");

    private HttpRoutes() {}

    static List<RestOperation> endpoints(ApiServices services, SubscriberGroup group) {
        CoordinatorOperations operations = services.operations();
        return Stream.of(
                        // Must precede /v1/slots/{slot}, which would also match /v1/slots/stream.
                        new StreamEndpoint(group, services.publisher()).endpoints(),
                        new SlotEndpoints(operations, services.publisher()).endpoints(),
                        new ClusterEndpoints(services).endpoints(),
                        new CoordinatorEndpoints(services).endpoints(),
                        new SiteEndpoints(operations, services.sites()).endpoints(),
                        new PromotionEndpoints(operations).endpoints(),
                        new OperationEndpoints(operations).endpoints(),
                        new ManagementEndpoints(operations).endpoints(),
                        new PlacementEndpoints(operations).endpoints(),
                        new MaintenanceEndpoints(operations).endpoints(),
                        new BackupEndpoints(operations).endpoints(),
                        new LostWritesEndpoints(operations).endpoints(),
                        new DeclarationEndpoints(operations).endpoints(),
                        new DrillEndpoints(operations).endpoints(),
                        new ServiceEndpoints(operations, services.publisher(), services.registry()).endpoints())
                .flatMap(List::stream)
                .toList();
    }

    static Router router(Vertx vertx, ApiServices services, String host, List<RestOperation> endpoints) {
        Router router = Router.router(vertx);
        Dashboard dashboard = new Dashboard(services);
        router.route().handler(Responses::addSecurityHeaders).handler(HttpRoutes::checkEscapes);
        if (!services.access().hasTokens()) {
            router.route().handler(ctx -> refuseOtherNames(ctx, host));
        }
        dashboard.mountHandoff(router);
        router.route().handler(HttpRoutes::refuseOtherOrigins);
        dashboard.mount(router);
        router.route().handler(new HttpAccess(services.access())::check);
        router.route().handler(ctx -> markIfLeaderless(ctx, services.publisher()));
        dashboard.mountState(router);
        for (RestOperation endpoint : endpoints) {
            var route = router.route(endpoint.method(), endpoint.routerPath());
            if (endpoint.method().equals(HttpMethod.POST)) {
                route.handler(BodyHandler.create(false).setBodyLimit(MAX_BODY_BYTES));
            }
            route.handler(endpoint.handler());
        }
        methods(endpoints)
                .forEach((path, methods) -> router.route(path).handler(ctx -> {
                    ctx.response().putHeader(HttpHeaders.ALLOW, methods);
                    ctx.fail(405);
                }));
        router.route().failureHandler(Responses::failed);
        Stream.of(400, 404, 405, 413, 500).forEach(status -> router.errorHandler(status, Responses::failed));
        return router;
    }

    /**
     * Builds the router for a coordinator that is not ready yet. Only {@code /health/live} succeeds.
     * {@code /health/live?serving} is refused like every other path, because a rolling restart uses it to decide when
     * to continue with the next coordinator.
     */
    static Router waitingRouter(Vertx vertx, Supplier<String> waitingFor) {
        Router router = Router.router(vertx);
        router.route().handler(Responses::addSecurityHeaders);
        router.get("/health/live").handler(ctx -> {
            if (ctx.queryParams().contains("serving")) {
                ctx.next();
            } else {
                ServiceEndpoints.live(ctx);
            }
        });
        router.route().handler(ctx -> {
            throw new ApiException(ProblemCode.NOT_READY, waitingFor.get());
        });
        router.route().failureHandler(Responses::failed);
        return router;
    }

    private static Map<String, String> methods(List<RestOperation> endpoints) {
        Map<String, String> methods = new LinkedHashMap<>();
        endpoints.forEach(endpoint ->
                methods.merge(endpoint.routerPath(), endpoint.method().name(), (a, b) -> a + ", " + b));
        return methods;
    }

    /**
     * Lets a client prefer the response of a coordinator that has a leader. One that has found a leader again is marked
     * for as long as it withholds a part of its map, because it has not caught up yet.
     */
    private static void markIfLeaderless(RoutingContext ctx, SlotMapPublisher publisher) {
        if (!publisher.hasLeaderContact() || !publisher.standing().equals(MapStanding.SERVED)) {
            ctx.response().putHeader("Slotkeeper-Leader", "none");
        }
        ctx.next();
    }

    private static void checkEscapes(RoutingContext ctx) {
        PercentEncoding.decode(ctx.request().path());
        ctx.next();
    }

    /**
     * Refuses cross-origin requests. A third-party web page must not change or read the cluster through an operator's
     * browser.
     */
    private static void refuseOtherOrigins(RoutingContext ctx) {
        String origin = ctx.request().getHeader("Origin");
        if (origin != null && !isSameOrigin(origin, ctx.request().getHeader("Host"))) {
            throw new ApiException(
                    ProblemCode.CROSS_ORIGIN,
                    "cross-origin requests are not allowed; use the coordinator's own dashboard, or call the API"
                            + " without a browser");
        }
        ctx.next();
    }

    /**
     * Refuses DNS rebinding: a web page points its own name at this address, and so passes the check of the origin. Tokens prevent
     * that. Programs on other hosts may use any name.
     */
    private static void refuseOtherNames(RoutingContext ctx, String host) {
        HttpServerRequest request = ctx.request();
        String name = request.authority() == null ? host : request.authority().host();
        boolean mayBeBrowser = request.headers().contains("Origin")
                || String.valueOf(request.getHeader("User-Agent")).startsWith("Mozilla/")
                || request.localAddress().hostAddress().matches("127\\..*|[0:]*:1");
        if (mayBeBrowser
                && !name.equalsIgnoreCase(host)
                && !NOT_IN_PUBLIC_DNS.matcher(name).matches()) {
            throw new ApiException(
                    ProblemCode.CROSS_ORIGIN,
                    "without tokens, this coordinator answers only to its --host and to IP addresses; use " + host
                            + ", or set --api-tokens-file");
        }
        ctx.next();
    }

    private static boolean isSameOrigin(String origin, String host) {
        try {
            return host != null && host.equals(URI.create(origin).getRawAuthority());
        } catch (IllegalArgumentException unparseable) {
            return false;
        }
    }
}
