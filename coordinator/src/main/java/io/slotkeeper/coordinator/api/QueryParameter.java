package io.slotkeeper.coordinator.api;

import io.slotkeeper.core.protocol.GroupReport;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Parses the query parameters of a request. */
final class QueryParameter {
    private QueryParameter() {}

    /**
     * Returns an integer parameter, if present.
     *
     * @throws ApiException if the parameter is repeated, is not a decimal number, or is out of range
     */
    static OptionalLong number(RoutingContext ctx, String name, long min, long max) {
        List<String> given = ctx.queryParam(name);
        if (given.isEmpty()) {
            return OptionalLong.empty();
        }
        if (given.size() == 1 && given.get(0).matches("[0-9]{1,19}")) {
            try {
                long value = Long.parseLong(given.get(0));
                if (value >= min && value <= max) {
                    return OptionalLong.of(value);
                }
            } catch (NumberFormatException beyondLong) {
                throw refused(given, name, min, max);
            }
        }
        throw refused(given, name, min, max);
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

    private static ApiException refused(List<String> given, String name, long min, long max) {
        String shown = String.join(",", given);
        return new ApiException(
                ProblemCode.INVALID_PARAMETER,
                name + " is '" + (shown.length() <= 40 ? shown : shown.substring(0, 40) + "…")
                        + "'; it must be one whole number, " + min
                        + (max == Long.MAX_VALUE ? " or more" : " to " + max));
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
}
