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
final class HttpAccess {
    private static final Set<String> PUBLIC = Set.of("/health/live", "/health/ready");

    private static final String TOKEN_PROTOCOL = "slotkeeper.token.";
    private static final String IS_ADMIN = "slotkeeper.may-change";

    private final Access access;

    HttpAccess(Access access) {
        this.access = access;
    }

    void check(RoutingContext ctx) {
        boolean reads = ctx.request().method().equals(HttpMethod.GET)
                || ctx.request().method().equals(HttpMethod.HEAD);
        if (!reads || !PUBLIC.contains(ctx.request().path())) {
            requireRole(ctx, reads ? Role.READ : Role.ADMIN);
        }
        ctx.put(IS_ADMIN, access.check(authorization(ctx), Role.ADMIN) == Access.Verdict.ALLOWED);
        ctx.next();
    }

    /** Returns whether the caller also has admin rights. */
    static boolean isAdmin(RoutingContext ctx) {
        return ctx.get(IS_ADMIN, false);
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
        switch (access.check(authorization(ctx), role)) {
            case ALLOWED -> {}
            case UNAUTHENTICATED -> {
                ctx.response().putHeader("WWW-Authenticate", "Bearer realm=\"slotkeeper\"");
                throw new ApiException(
                        ProblemCode.TOKEN_REQUIRED,
                        "this coordinator requires a valid API token; pass a file that contains one with --api-token-file, or"
                                + " send it as `Authorization: Bearer TOKEN`");
            }
            case FORBIDDEN ->
                throw new ApiException(
                        ProblemCode.ADMIN_TOKEN_REQUIRED,
                        "this token is read-only; changes require a token that is marked `admin`");
        }
    }
}
