package io.slotkeeper.blackbox.differential;

import io.slotkeeper.blackbox.differential.Comparison.Result;
import io.slotkeeper.blackbox.plan.Names;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the comparisons as lines and as Markdown tables. */
public record Report(List<Comparison> comparisons) {
    /** Explains each comparison that has not passed, and counts all of them. */
    public String summary() {
        return comparisons.stream()
                        .filter(it -> it.result() != Result.PASSED)
                        .map(Report::explain)
                        .collect(Collectors.joining())
                + Stream.of(Result.values())
                        .map(result -> comparisons.stream()
                                        .filter(it -> it.result() == result)
                                        .count() + " " + words(result))
                        .collect(Collectors.joining(", ", comparisons.size() + " comparisons: ", ""));
    }

    /** One Markdown table for each server, followed by one that describes the incidents. */
    public String table() {
        Map<String, String> rows = comparisons.stream()
                .collect(Collectors.groupingBy(
                        it -> it.slotkeeper().run().server(),
                        LinkedHashMap::new,
                        Collectors.mapping(Report::row, Collectors.joining())));
        StringBuilder text = new StringBuilder();
        rows.forEach((server, lines) -> text.append("### Incidents on " + server + "\n\n")
                .append("| Incident | Mode | Slotkeeper | Sentinel or Redis Cluster | No manager | Verdict |\n")
                .append("|---|---|---|---|---|---|\n")
                .append(lines)
                .append('\n'));
        text.append("### What happens in each incident\n\n| Incident | Events |\n|---|---|\n");
        comparisons.stream()
                .map(it -> Incidents.named(it.slotkeeper().run().incident()))
                .distinct()
                .forEach(incident -> text.append("| `%s` | %s |\n".formatted(incident.name(), incident.summary())));
        return text.toString();
    }

    private static String row(Comparison comparison) {
        Run run = comparison.slotkeeper().run();
        String cells = comparison
                .runs()
                .map(it -> it.measured() ? it.summary() : "not measured")
                .collect(Collectors.joining(" | "));
        return "| `" + run.incident() + "` | " + Names.of(run.mode()) + " | " + cells + " | " + verdict(comparison)
                + " |\n";
    }

    private static String verdict(Comparison comparison) {
        String rules = comparison.violations().stream()
                .map(violation -> words(violation.rule()))
                .collect(Collectors.joining(", "));
        return switch (comparison.result()) {
            case PASSED -> "passed" + (comparison.usesException() ? ", reported tail" : "");
            case FAILED -> "**failed:** " + rules;
            case INCOMPLETE -> "**incomplete**";
        };
    }

    private static String words(Enum<?> constant) {
        return Names.of(constant).replace('-', ' ');
    }

    private static String explain(Comparison comparison) {
        Run run = comparison.slotkeeper().run();
        Stream<String> reasons = comparison.result() == Result.INCOMPLETE
                ? comparison
                        .runs()
                        .filter(it -> !it.measured())
                        .map(it -> it.run().managerName() + ": " + it.error())
                : comparison.violations().stream().map(Comparison.Violation::text);
        return "%-13s %s, %s, %s%n".formatted(comparison.result(), run.incident(), Names.of(run.mode()), run.server())
                + reasons.map(reason -> " ".repeat(14) + reason + "\n").collect(Collectors.joining());
    }
}
