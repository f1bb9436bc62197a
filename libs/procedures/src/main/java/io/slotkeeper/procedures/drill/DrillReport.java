package io.slotkeeper.procedures.drill;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Table;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The result of a drill.
 *
 * @param outcomes the outcomes of the injected faults, in order
 * @param stopped the error that stopped the drill early, if any
 */
public record DrillReport(List<DrillOutcome> outcomes, Optional<CommandFailure> stopped) {
    /**
     * The measured impact of one fault.
     *
     * @param target the affected shard, node or coordinator
     * @param outageMillis the longest time without an acknowledged write. For a fault that causes a promotion, it runs from
     *     the old primary's last write to the new primary's first
     * @param boundMillis the longest acceptable write outage
     * @param errors the number of failed write attempts by error code
     * @param lost how many of the acknowledged writes are missing or unreadable
     * @param promotion the history event of the promotion; empty if there was none
     * @param recoveryMillis the time from the fault until the cluster was healthy again
     */
    record DrillOutcome(
            DrilledFault fault,
            String target,
            double outageMillis,
            long boundMillis,
            Map<String, Long> errors,
            long acknowledged,
            long lost,
            Optional<JsonNode> promotion,
            long recoveryMillis) {
        /** Returns why the fault failed its check, or empty if it passed. */
        Optional<String> failure() {
            if (outageMillis > boundMillis) {
                return Optional.of(String.format(
                        Locale.ROOT,
                        "writes were unavailable for %.0f ms, more than the bound of %d ms",
                        outageMillis,
                        boundMillis));
            }
            if (lost > 0 && !fault.mayLoseWrites()) {
                return Optional.of(lost + " acknowledged writes are missing, but this fault must not lose any");
            }
            return Optional.empty();
        }

        /** Returns the reason code of the election; empty if there was none. */
        private String cause() {
            return promotion.map(event -> Json.text(event.path("code"))).orElse("");
        }

        /** Returns the lost writes according to the history. */
        private String reportedLoss() {
            return promotion.map(event -> event.path("loss").asText("unknown")).orElse("-");
        }

        private ObjectNode json() {
            ObjectNode json = Json.object()
                    .put("fault", fault.label())
                    .put("target", target)
                    .put("rtoMillis", Math.round(outageMillis * 1000) / 1000.0)
                    .put("boundMillis", boundMillis)
                    .putPOJO("errors", errors)
                    .put("acknowledged", acknowledged)
                    .put("lost", lost)
                    .put("cause", cause());
            promotion.ifPresent(event -> json.put(
                            "reportedLossBytes",
                            event.at("/figures/estimatedLossBytes").asLong())
                    .put("reportedLoss", reportedLoss()));
            json.put("healthyAfterMillis", recoveryMillis).put("ok", failure().isEmpty());
            failure().ifPresent(reason -> json.put("failure", reason));
            return json;
        }
    }

    /** Returns why the first failing fault failed its check, or empty if all injected faults passed. */
    public Optional<String> failure() {
        return outcomes.stream()
                .flatMap(outcome ->
                        outcome.failure().map(reason -> outcome.fault().label() + ": " + reason).stream())
                .findFirst();
    }

    /** Returns a table with one row per fault. */
    public Table table() {
        Table table =
                new Table("FAULT", "TARGET", "RTO>", "BOUND>", "CAUSE", "ERRORS", "WRITES>", "LOST>", "REPORTED>");
        for (DrillOutcome outcome : outcomes) {
            table.row(
                    Cell.of(outcome.fault().label()),
                    Cell.of(outcome.target()),
                    Cell.of(
                            String.format(Locale.ROOT, "%.1f ms", outcome.outageMillis()),
                            outcome.failure().isPresent() ? Style.BAD : Style.GOOD),
                    Cell.of(outcome.boundMillis() + " ms"),
                    Cell.of(outcome.cause()),
                    Cell.of(errors(outcome)),
                    Cell.of(outcome.acknowledged()),
                    Cell.of(outcome.lost()),
                    Cell.of(outcome.reportedLoss()));
        }
        return table;
    }

    private static String errors(DrillOutcome outcome) {
        return outcome.errors().isEmpty()
                ? "none"
                : outcome.errors().entrySet().stream()
                        .map(error -> error.getKey() + " " + error.getValue())
                        .collect(Collectors.joining(", "));
    }

    /** Returns the report for JSON output. */
    public Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("drills", outcomes.stream().map(DrillOutcome::json).toList());
        json.put("ok", failure().isEmpty() && stopped.isEmpty());
        failure().or(() -> stopped.map(CommandFailure::getMessage)).ifPresent(reason -> json.put("failure", reason));
        return json;
    }
}
