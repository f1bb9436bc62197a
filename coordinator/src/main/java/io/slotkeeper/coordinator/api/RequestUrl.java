package io.slotkeeper.coordinator.api;

import io.slotkeeper.core.protocol.GroupReport;
import io.vertx.ext.web.RoutingContext;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Parses the URL of a request. */
final class RequestUrl {
    private RequestUrl() {}

    /**
     * Returns an integer parameter, if present.
     *
     * @throws ApiException if the parameter is repeated, is not a decimal number, or is out of range
     */
    static OptionalLong number(RoutingContext ctx, String name, long min, long max) {
        if (ctx.queryParam(name).isEmpty()) {
            return OptionalLong.empty();
        }
        String given = String.join(",", ctx.queryParam(name));
        // A number beyond the range of a long becomes negative.
        long value = given.matches("[0-9]{1,19}") ? Long.parseUnsignedLong(given) : -1;
        if (value < min || value > max) {
            throw new ApiException(
                    ProblemCode.INVALID_PARAMETER,
                    name + " is '" + JsonBody.abbreviated(given) + "'; it must be one whole number, " + min
                            + (max == Long.MAX_VALUE ? " or more" : " to " + max));
        }
        return OptionalLong.of(value);
    }

    /**
     * Returns a boolean parameter, or false if it is missing.
     *
     * @throws ApiException if the parameter is repeated, or is neither {@code true} nor {@code false}
     */
    static boolean flag(RoutingContext ctx, String name) {
        List<String> given = ctx.queryParam(name);
        if (given.isEmpty() || given.equals(List.of("false"))) {
            return false;
        }
        if (given.equals(List.of("true"))) {
            return true;
        }
        throw new ApiException(ProblemCode.INVALID_PARAMETER, name + " must be given once, as true or false");
    }

    /**
     * Returns the parameter {@code group}, if present.
     *
     * @throws ApiException if the parameter is repeated, or is not a group name
     */
    static Optional<String> group(RoutingContext ctx) {
        List<String> given = ctx.queryParam("group");
        if (given.size() > 1 || !given.stream().allMatch(GroupReport.NAME.asMatchPredicate())) {
            throw new ApiException(ProblemCode.INVALID_PARAMETER, "group must be given once, as the name of a group");
        }
        return given.stream().findFirst();
    }

    /**
     * Decodes part of a path to raw bytes, because Redis keys need not be valid text in any encoding. A plus sign is not
     * converted to a space.
     *
     * @throws ApiException if a percent sign is not followed by two hexadecimal digits
     */
    static byte[] decode(String part) {
        byte[] raw = part.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream key = new ByteArrayOutputStream(raw.length);
        for (int i = 0; i < raw.length; i++) {
            if (raw[i] == '%') {
                key.write(digit(raw, i + 1) << 4 | digit(raw, i + 2));
                i += 2;
            } else {
                key.write(raw[i]);
            }
        }
        return key.toByteArray();
    }

    private static int digit(byte[] raw, int index) {
        int digit = index < raw.length ? Character.digit((char) raw[index], 16) : -1;
        if (digit < 0) {
            throw new ApiException(
                    ProblemCode.MALFORMED_URL,
                    "a % in the path is not followed by two hexadecimal digits; write % as %25");
        }
        return digit;
    }
}
