package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.coordinator.json.JsonText;
import io.slotkeeper.core.protocol.GroupReport;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The JSON object in a request body. Invalid input causes an {@link ApiException}. */
record JsonBody(JsonNode json) {
    /** Returns the body of a REST request, which may be empty. Checks the content type of a non-empty body. */
    static byte[] bytesOf(RoutingContext ctx) {
        Buffer body = ctx.body() == null ? null : ctx.body().buffer();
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
    static JsonBody read(byte[] body, String... fields) {
        if (body.length > HttpRoutes.MAX_BODY_BYTES) {
            throw new ApiException(
                    ProblemCode.BODY_TOO_LARGE,
                    "the body has " + body.length + " bytes; send at most " + HttpRoutes.MAX_BODY_BYTES);
        }
        JsonNode json = body.length == 0 ? ApiJson.object() : parse(body);
        if (!json.isObject()) {
            throw ApiException.invalid("the body is not a JSON object; send e.g. {\"timeoutMillis\":2000}");
        }
        Set<String> known = new TreeSet<>(List.of(fields));
        json.fieldNames().forEachRemaining(name -> {
            if (!known.contains(name)) {
                throw new ApiException(
                        ProblemCode.UNKNOWN_FIELD,
                        "field '" + abbreviated(name) + "' is not known; the fields are " + String.join(", ", known));
            }
        });
        return new JsonBody(json);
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

    /** Builds a request whose constructor checks the ranges of its fields. */
    static <T> T checked(Supplier<T> request) {
        try {
            return request.get();
        } catch (IllegalArgumentException e) {
            throw ApiException.invalid(e.getMessage());
        }
    }

    Optional<String> text(String field) {
        return value(
                        field,
                        value -> value.isTextual() && !value.textValue().isEmpty(),
                        "must be a non-empty string; write it in quotes")
                .map(JsonNode::textValue);
    }

    /** Returns a field that must be present. {@code advice} tells what to send, for the error message. */
    String required(String field, String advice) {
        return text(field).orElseThrow(() -> ApiException.missing(field, advice));
    }

    /** Returns the value whose label the field holds, if it is present. */
    <T> Optional<T> choice(String field, T[] values, Function<T, String> label) {
        return text(field).map(given -> choose(field, given, values, label));
    }

    static <T> T choose(String field, String given, T[] values, Function<T, String> label) {
        return Arrays.stream(values)
                .filter(value -> label.apply(value).equals(given))
                .findFirst()
                .orElseThrow(() -> ApiException.invalid("field " + field + " is '" + given + "'; it must be one of "
                        + Arrays.stream(values).map(label).collect(Collectors.joining(", "))));
    }

    /** Returns the field {@code group}, if present. */
    Optional<String> group() {
        Optional<String> group = text("group");
        if (!group.stream().allMatch(GroupReport.NAME.asMatchPredicate())) {
            throw ApiException.invalid(
                    "field group is not a group name; a name has 1 to 64 letters, digits, dots, dashes and"
                            + " underscores, and starts with a letter or digit");
        }
        return group;
    }

    /** Returns a field in milliseconds, or the default. The caller must check the range. */
    long millis(String field, long defaultMillis, String range) {
        return number(field, range + " milliseconds").orElse(defaultMillis);
    }

    /** Returns an integer field, if present. {@code rule} describes the valid values for the error message. */
    Optional<Long> number(String field, String rule) {
        return value(
                        field,
                        value -> value.isIntegralNumber() && value.canConvertToLong(),
                        "is not a whole number; it must be " + rule)
                .map(JsonNode::longValue);
    }

    /** Returns a boolean field, or false if the field is missing. */
    boolean flag(String field) {
        return value(field, JsonNode::isBoolean, "is neither true nor false")
                .map(JsonNode::booleanValue)
                .orElse(false);
    }

    /** Returns a field unless it is missing or null. {@code problem} describes a value that is not valid. */
    Optional<JsonNode> value(String field, Predicate<JsonNode> valid, String problem) {
        if (json.hasNonNull(field) && !valid.test(json.get(field))) {
            throw ApiException.invalid("field " + field + " " + problem);
        }
        return Optional.ofNullable(json.get(field)).filter(value -> !value.isNull());
    }

    /** Shortens a caller's input for an error message. */
    static String abbreviated(String input) {
        return input.length() <= 40 ? input : input.substring(0, 40) + "…";
    }
}
