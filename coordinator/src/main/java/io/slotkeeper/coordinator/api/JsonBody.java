package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.slotkeeper.coordinator.json.JsonText;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.util.Iterator;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Parses the JSON object in a request body. Invalid input causes an {@link ApiException}. Stateless. */
final class JsonBody {
    private JsonBody() {}

    /** Returns the body of a REST request, which may be empty. Checks the content type of a non-empty body. */
    static byte[] bytesOf(RoutingContext ctx) {
        Buffer body = ctx.body().buffer();
        byte[] bytes = body == null ? new byte[0] : body.getBytes();
        if (bytes.length > 0) {
            checkContentType(ctx.request().getHeader(HttpHeaders.CONTENT_TYPE));
        }
        return bytes;
    }

    private static void checkContentType(String given) {
        String type = given == null ? "" : given.split(";", 2)[0].trim().toLowerCase(Locale.ROOT);
        if (!type.equals(Responses.JSON)) {
            throw new ApiException(
                    ProblemCode.UNSUPPORTED_MEDIA_TYPE,
                    "the body's content type is '" + (given == null ? "" : given)
                            + "'; send Content-Type: application/json, or no body");
        }
    }

    /** Parses an object that may contain only the given fields. An empty body counts as an empty object. */
    static JsonNode read(byte[] body, Set<String> fields) {
        if (body.length > HttpRoutes.MAX_BODY_BYTES) {
            throw new ApiException(
                    ProblemCode.BODY_TOO_LARGE,
                    "the body has " + body.length + " bytes; send at most " + HttpRoutes.MAX_BODY_BYTES);
        }
        JsonNode json = body.length == 0 ? JsonNodeFactory.instance.objectNode() : parse(body);
        check(json, fields);
        return json;
    }

    private static JsonNode parse(byte[] body) {
        try {
            return JsonText.read(body);
        } catch (JsonProcessingException e) {
            String location = e.getLocation() == null
                    ? ""
                    : " at line " + e.getLocation().getLineNr() + ", column "
                            + e.getLocation().getColumnNr();
            // Cut off the parser's own location suffix, which would repeat or obscure the location above.
            String reason = e.getOriginalMessage().split(" \\(start marker at", 2)[0];
            throw new ApiException(ProblemCode.MALFORMED_JSON, "the body is not JSON" + location + ": " + reason);
        } catch (IOException e) {
            throw new ApiException(ProblemCode.MALFORMED_JSON, "the body is not JSON in UTF-8: " + e.getMessage());
        }
    }

    private static void check(JsonNode json, Set<String> fields) {
        if (!json.isObject()) {
            throw new ApiException(
                    ProblemCode.INVALID_REQUEST, "the body is not a JSON object; send e.g. {\"timeoutMillis\":2000}");
        }
        for (Iterator<String> names = json.fieldNames(); names.hasNext(); ) {
            String name = names.next();
            if (!fields.contains(name)) {
                throw new ApiException(
                        ProblemCode.UNKNOWN_FIELD,
                        "field '" + abbreviated(name) + "' is not known; the fields are "
                                + String.join(", ", fields.stream().sorted().toList()));
            }
        }
    }

    static Optional<String> text(JsonNode json, String field) {
        JsonNode value = json.path(field);
        if (value.isMissingNode() || value.isNull()) {
            return Optional.empty();
        }
        if (!value.isTextual() || value.textValue().isEmpty()) {
            throw new ApiException(
                    ProblemCode.INVALID_REQUEST, "field " + field + " must be a non-empty string; write it in quotes");
        }
        return Optional.of(value.textValue());
    }

    /** Returns a field in milliseconds, or the default. The caller must check the range. */
    static long millis(JsonNode json, String field, long defaultMillis, String range) {
        return number(json, field, range + " milliseconds").orElse(defaultMillis);
    }

    /** Returns an integer field, if present. {@code rule} describes the valid values for the error message. */
    static OptionalLong number(JsonNode json, String field, String rule) {
        JsonNode value = json.path(field);
        if (value.isMissingNode() || value.isNull()) {
            return OptionalLong.empty();
        }
        if (!value.isIntegralNumber() || !value.canConvertToLong()) {
            throw new ApiException(
                    ProblemCode.INVALID_REQUEST, "field " + field + " is not a whole number; it must be " + rule);
        }
        return OptionalLong.of(value.longValue());
    }

    /** Returns a boolean field, or false if the field is missing. */
    static boolean flag(JsonNode json, String field) {
        JsonNode value = json.path(field);
        if (value.isMissingNode() || value.isNull()) {
            return false;
        }
        if (!value.isBoolean()) {
            throw new ApiException(ProblemCode.INVALID_REQUEST, "field " + field + " is neither true nor false");
        }
        return value.booleanValue();
    }

    private static String abbreviated(String name) {
        return name.length() <= 40 ? name : name.substring(0, 40) + "…";
    }
}
