package io.slotkeeper.coordinator.api;

import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.GET;
import static io.vertx.core.http.HttpMethod.POST;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.coordinator.publish.SlotMapPublisher;
import io.slotkeeper.coordinator.publish.SubscriberGroup;
import io.slotkeeper.core.overview.MapStanding;
import io.slotkeeper.core.protocol.LostWritesAction;
import io.slotkeeper.core.request.ManagementAction;
import io.slotkeeper.core.request.OperationRequest.Action;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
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
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The table of all REST endpoints, and the router that serves them. */
final class HttpRoutes {
    /** The maximum size of a request body. */
    static final int MAX_BODY_BYTES = 64 * 1024;

    /** IP addresses, and names without a dot such as localhost. */
    private static final Pattern NOT_IN_PUBLIC_DNS = Pattern.compile("[0-9.]+|[^.]+");

    private HttpRoutes() {}

    /**
     * One operation of the REST API. A test checks that the OpenAPI document lists exactly these operations.
     *
     * @param path the path, with parameters written as {@code {name}}
     * @param handler handles the request on an event loop
     */
    record RestOperation(HttpMethod method, String path, Handler<RoutingContext> handler) {
        /** Returns the path in the syntax of the Vert.x router, with parameters written as {@code :name}. */
        String routerPath() {
            return path.replaceAll("\\{(\\w+)}", ":$1");
        }
    }

    /** Executes a request about the shard or node that the path names. */
    private interface TargetedRequest {
        Future<JsonNode> execute(Caller caller, String id, byte[] body);
    }

    static List<RestOperation> endpoints(ApiServices services, SubscriberGroup group) {
        CoordinatorOperations control = services.operations();
        var slots = new SlotEndpoints(control, services.publisher());
        var cluster = new ClusterEndpoints(control, services);
        var coordinators = new CoordinatorEndpoints(control, services.groupOperations(), services.group());
        var sites = new SiteEndpoints(control, services.sites());
        var promotions = new PromotionEndpoints(control);
        var operations = new OperationEndpoints(control);
        var maintenance = new MaintenanceEndpoints(control);
        var lostWrites = new LostWritesEndpoints(control);
        var declared = new DeclarationEndpoints(control);
        var service = new ServiceEndpoints(control, services.publisher(), services.registry());
        Buffer openApi = Responses.resource("/openapi.yaml");
        return List.of(
                // Must precede /v1/slots/{slot}, which would also match /v1/slots/stream.
                new RestOperation(GET, "/v1/slots/stream", ctx -> slots.stream(ctx, group)),
                new RestOperation(GET, "/v1/slots", slots::slots),
                immediate("/v1/slots/{slot}", slots::slot),
                json(GET, "/v1/slots/{slot}/content", slots::content),
                immediate("/v1/keys/{key}", slots::key),
                json(GET, "/v1/shards", _ -> cluster.shards()),
                json(GET, "/v1/shards/{id}", ctx -> cluster.shard(ctx.pathParam("id"))),
                json(GET, "/v1/nodes", _ -> cluster.nodes()),
                json(GET, "/v1/nodes/{id}", ctx -> cluster.node(ctx.pathParam("id"))),
                immediate("/v1/history", cluster::history),
                immediate("/v1/trends", _ -> cluster.trends()),
                json(GET, "/v1/status", cluster::status),
                json(GET, "/v1/placement", _ -> cluster.placement()),
                immediate("/v1/data-sets", _ -> cluster.dataSets()),
                json(GET, "/v1/coordinators", _ -> coordinators.list()),
                post("/v1/coordinators", coordinators::add),
                json(
                        DELETE,
                        "/v1/coordinators/{id}",
                        ctx -> coordinators.remove(HttpAccess.caller(ctx), ctx.pathParam("id"))),
                json(GET, "/v1/site", sites::show),
                json(POST, "/v1/site", sites::perform),
                postTo("/v1/shards/{id}/failover", promotions::failOver),
                postTo("/v1/shards/{id}/switchover", promotions::switchOver),
                post("/v1/switchover", promotions::switchAllOver),
                json(GET, "/v1/operations", _ -> operations.list()),
                post("/v1/operations", operations::start),
                json(GET, "/v1/operations/{id}", operations::show),
                json(DELETE, "/v1/operations/{id}", ctx -> operations.control(ctx, Action.ABORT)),
                json(POST, "/v1/operations/{id}/pause", ctx -> operations.control(ctx, Action.PAUSE)),
                json(POST, "/v1/operations/{id}/resume", ctx -> operations.control(ctx, Action.RESUME)),
                json(POST, "/v1/operations/{id}/throttle", ctx -> operations.control(ctx, Action.THROTTLE)),
                post("/v1/observe", (caller, body) -> maintenance.manage(caller, ManagementAction.OBSERVE, body)),
                post("/v1/adopt", (caller, body) -> maintenance.manage(caller, ManagementAction.ADOPT, body)),
                post("/v1/release", (caller, body) -> maintenance.manage(caller, ManagementAction.RELEASE, body)),
                post("/v1/pause", maintenance::pause),
                post("/v1/resume", maintenance::resume),
                postTo("/v1/shards/{id}/reassign", maintenance::reassign),
                postTo("/v1/nodes/{id}/drain", maintenance::drain),
                post("/v1/backups", maintenance::reportBackup),
                post("/v1/drills", maintenance::drill),
                json(GET, "/v1/lost-writes", lostWrites::list),
                json(GET, "/v1/lost-writes/{id}/data", lostWrites::read),
                json(POST, "/v1/lost-writes/{id}/review", ctx -> lostWrites.access(ctx, LostWritesAction.REVIEW, 0)),
                json(DELETE, "/v1/lost-writes/{id}", ctx -> lostWrites.access(ctx, LostWritesAction.DISCARD, 0)),
                immediate("/v1/declared", declared::show),
                post("/v1/declared", (caller, body) -> declared.declare(caller, body, false)),
                post("/v1/declared/check", (caller, body) -> declared.declare(caller, body, true)),
                immediate("/v1/backup", service::backup),
                new RestOperation(GET, "/", ServiceEndpoints::index),
                new RestOperation(GET, "/openapi.yaml", ctx -> Responses.send(ctx, 200, "application/yaml", openApi)),
                new RestOperation(GET, "/health/live", service::liveOrServing),
                json(GET, "/health/ready", service::ready),
                new RestOperation(GET, "/metrics", service::metrics));
    }

    private static RestOperation json(
            HttpMethod method, String path, Function<RoutingContext, Future<? extends JsonNode>> answer) {
        return new RestOperation(method, path, ctx -> Responses.json(ctx, answer.apply(ctx)));
    }

    private static RestOperation immediate(String path, Function<RoutingContext, JsonNode> answer) {
        return new RestOperation(GET, path, ctx -> Responses.json(ctx, answer.apply(ctx)));
    }

    private static RestOperation post(String path, BiFunction<Caller, byte[], Future<JsonNode>> request) {
        return json(POST, path, ctx -> request.apply(HttpAccess.caller(ctx), JsonBody.bytesOf(ctx)));
    }

    private static RestOperation postTo(String path, TargetedRequest request) {
        return json(
                POST, path, ctx -> request.execute(HttpAccess.caller(ctx), ctx.pathParam("id"), JsonBody.bytesOf(ctx)));
    }

    static Router router(Vertx vertx, ApiServices services, String host, List<RestOperation> endpoints) {
        Router router = Router.router(vertx);
        Dashboard dashboard = new Dashboard(services);
        router.route().handler(Responses::addSecurityHeaders).handler(ctx -> {
            RequestUrl.decode(ctx.request().path());
            ctx.next();
        });
        if (!services.access().hasTokens()) {
            router.route().handler(ctx -> refuseOtherNames(ctx, host));
        }
        dashboard.mountHandoff(router);
        router.route().handler(HttpRoutes::refuseOtherOrigins);
        dashboard.mount(router);
        router.route().handler(new HttpAccess(services.access())::check);
        router.route().handler(ctx -> markIfLeaderless(ctx, services.publisher()));
        DashboardState state = new DashboardState(services);
        router.get("/dashboard/state").handler(ctx -> Responses.json(ctx, state.read(ctx)));
        for (RestOperation endpoint : endpoints) {
            var route = router.route(endpoint.method(), endpoint.routerPath());
            if (endpoint.method().equals(POST)) {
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
