package io.slotkeeper.coordinator.api;

import io.slotkeeper.bus.access.Access;
import io.slotkeeper.bus.access.Role;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;

/** Checks the token of each request. The health endpoints, which load balancers and kubelets call, need no token. */
record HttpAccess(Access access) {
    private static final Set<String> PUBLIC = Set.of("/health/live", "/health/ready");

    private static final String TOKEN_PROTOCOL = "slotkeeper.token.";
    private static final String CALLER = "slotkeeper.caller";

    void check(RoutingContext ctx) {
        ctx.put(
                CALLER,
                Caller.of(
                        access.grantOf(authorization(ctx)),
                        "REST",
                        ctx.request().remoteAddress()));
        boolean reads = ctx.request().method().equals(HttpMethod.GET)
                || ctx.request().method().equals(HttpMethod.HEAD);
        if (!reads || !PUBLIC.contains(ctx.request().path())) {
            requireRole(ctx, reads ? Role.READ : Role.ADMIN);
        }

        ctx.next();
    }

    static Caller caller(RoutingContext ctx) {
        return ctx.get(CALLER);
    }

    /** Returns whether the caller may change everything. */
    static boolean isAdmin(RoutingContext ctx) {
        return caller(ctx).mayChange(Optional.empty());
    }

    /**
     * Returns the request's credentials. A browser cannot add headers to a WebSocket request, so the token may also
     * arrive as a subprotocol, in URL-safe Base64.
     */
    private static Optional<String> authorization(RoutingContext ctx) {
        return Optional.ofNullable(ctx.request().getHeader(HttpHeaders.AUTHORIZATION))
                .or(() -> ctx.request().headers().getAll("Sec-WebSocket-Protocol").stream()
                        .flatMap(line -> Arrays.stream(line.split(",")))
                        .map(String::strip)
                        .filter(name -> name.startsWith(TOKEN_PROTOCOL))
                        .findFirst()
                        .flatMap(name -> decoded(name.substring(TOKEN_PROTOCOL.length()))));
    }

    private static Optional<String> decoded(String token) {
        try {
            return Optional.of(
                    "Bearer " + new String(Base64.getUrlDecoder().decode(token), StandardCharsets.ISO_8859_1));
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    private void requireRole(RoutingContext ctx, Role role) {
        String action = ctx.request().method() + " " + ctx.request().path();
        switch (access.check(authorization(ctx), role)) {
            case ALLOWED -> {}
            case UNAUTHENTICATED -> {
                // A browser or a scraper without a token would fill the log.
                if (role == Role.ADMIN || authorization(ctx).isPresent()) {
                    caller(ctx).logRefusal(action, ProblemCode.TOKEN_REQUIRED.name());
                }
                ctx.response().putHeader("WWW-Authenticate", "Bearer realm=\"slotkeeper\"");
                throw new ApiException(
                        ProblemCode.TOKEN_REQUIRED,
                        "this coordinator requires a valid API token; pass a file that contains one with --api-token-file, or"
                                + " send it as `Authorization: Bearer TOKEN`");
            }
            case FORBIDDEN -> throw caller(ctx).forbid(action);
        }
    }
}
