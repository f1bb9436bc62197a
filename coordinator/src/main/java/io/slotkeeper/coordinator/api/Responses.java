package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.coordinator.json.JsonText;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes HTTP responses: JSON documents on success, and RFC 9457 problem documents for refusals and failures. */
final class Responses {
    static final String JSON = "application/json";
    static final String PROBLEM = "application/problem+json";

    private static final Logger LOG = LoggerFactory.getLogger(Responses.class);

    private Responses() {}

    static void json(RoutingContext ctx, JsonNode body) {
        send(ctx, 200, JSON, bytes(body));
    }

    /** Responds with the result of a future, or with a problem document if the future fails. */
    static void json(RoutingContext ctx, Future<? extends JsonNode> body) {
        body.onComplete(json -> json(ctx, json), ctx::fail);
    }

    static void send(RoutingContext ctx, int status, String contentType, Buffer body) {
        if (!ctx.response().ended()) {
            ctx.response()
                    .setStatusCode(status)
                    .putHeader(HttpHeaders.CONTENT_TYPE, contentType)
                    .end(body);
        }
    }

    static Buffer bytes(JsonNode json) {
        return Buffer.buffer(JsonText.write(json));
    }

    /** Reads a static file from the class path. Blocks briefly. */
    static Buffer resource(String path) {
        try (InputStream in = Responses.class.getResourceAsStream(path)) {
            if (in == null) {
                throw new IllegalStateException(path + " is missing from the class path; build the coordinator again");
            }
            return Buffer.buffer(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + path + " from the class path", e);
        }
    }

    /** Adds the security headers that every response carries. */
    static void addSecurityHeaders(RoutingContext ctx) {
        HttpServerResponse response = ctx.response();
        response.putHeader("X-Content-Type-Options", "nosniff")
                .putHeader("X-Frame-Options", "DENY")
                .putHeader("Referrer-Policy", "no-referrer")
                .putHeader("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'")
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        ctx.next();
    }

    /** Responds to a failed request. Details of internal errors are logged and never sent to the client. */
    static void failed(RoutingContext ctx) {
        ApiException problem = problemOf(ctx);
        if (problem.status() == ProblemCode.INTERNAL_ERROR.httpStatus()) {
            LOG.error("{} {} failed", ctx.request().method(), ctx.request().path(), ctx.failure());
        }
        String words = problem.code().toLowerCase(Locale.ROOT);
        ObjectNode json = ApiJson.object()
                .put("type", "urn:slotkeeper:problem:" + words.replace('_', '-'))
                .put("title", problem.code().charAt(0) + words.substring(1).replace('_', ' '))
                .put("status", problem.status())
                .put("detail", problem.getMessage())
                .put("code", problem.code())
                .put("instance", ctx.request().path());
        send(ctx, problem.status(), PROBLEM, bytes(json));
    }

    private static ApiException problemOf(RoutingContext ctx) {
        if (ctx.failure() instanceof ApiException refused) {
            return refused;
        }
        return switch (ctx.statusCode()) {
            case 404 ->
                new ApiException(
                        ProblemCode.UNKNOWN_PATH,
                        "there is nothing at " + ctx.request().path() + "; the paths are listed at /openapi.yaml");
            case 405 ->
                new ApiException(
                        ProblemCode.METHOD_NOT_ALLOWED,
                        ctx.request().method() + " is not allowed for "
                                + ctx.request().path() + "; use "
                                + Optional.ofNullable(ctx.response().headers().get(HttpHeaders.ALLOW))
                                        .orElse("another method"));
            case 413 ->
                new ApiException(
                        ProblemCode.BODY_TOO_LARGE,
                        "the body is larger than " + HttpRoutes.MAX_BODY_BYTES
                                + " bytes; requests to this API have only a few fields");
            case 400 ->
                new ApiException(
                        ProblemCode.MALFORMED_URL,
                        "the path or query is not correctly URL-encoded; write special bytes as percent escapes");
            default ->
                new ApiException(
                        ProblemCode.INTERNAL_ERROR,
                        "the coordinator failed to process the request; see its log for details");
        };
    }
}
