package io.slotkeeper.blackbox;

import io.slotkeeper.blackbox.plan.Round;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The finished rounds, optionally in a file with one JSON object per line. A round's last line counts. Thread-safe. */
final class Results {
    private final Optional<Path> file;
    private final Map<String, RoundResult> byReplay = new LinkedHashMap<>();

    Results(Optional<Path> file) throws IOException {
        this.file = file;
        if (file.isPresent() && Files.exists(file.get())) {
            for (String line : Files.readAllLines(file.get())) {
                RoundResult result = RoundResult.parse(line);
                byReplay.put(result.replay(), result);
            }
        }
    }

    synchronized Optional<Long> seed() {
        return byReplay.values().stream().map(RoundResult::seed).reduce((earlier, later) -> later);
    }

    synchronized void add(RoundResult result) throws IOException {
        byReplay.put(result.replay(), result);
        if (file.isPresent()) {
            Files.createDirectories(file.get().toAbsolutePath().getParent());
            Files.writeString(file.get(), result.toJson() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }

    /** The selected rounds that have a result. */
    synchronized List<RoundResult> finished(Options options) {
        return options.rounds().stream()
                .map(round -> byReplay.get(options.replay(round.number())))
                .filter(Objects::nonNull)
                .toList();
    }

    /** The selected rounds that still have to run. */
    List<Round> pending(Options options) {
        Set<Integer> done = finished(options).stream()
                .filter(result -> result.passed()
                        || (result.status() == RoundResult.Status.FAILED && !options.has("retry-failed")))
                .map(RoundResult::round)
                .collect(Collectors.toSet());
        return options.rounds().stream()
                .filter(round -> !done.contains(round.number()))
                .toList();
    }

    String summary(Options options) {
        List<RoundResult> results = finished(options);
        Map<String, Long> exceptions = results.stream()
                .flatMap(result -> result.exceptions().stream())
                .collect(Collectors.groupingBy(name -> name, TreeMap::new, Collectors.counting()));
        return results.stream()
                        .filter(result -> !result.passed())
                        .map(result -> result.report() + "\n")
                        .collect(Collectors.joining())
                + "Seed %d: %d rounds, %d failed, %d not judged, %d forced, %d writes served; exceptions matched: %s"
                        .formatted(
                                options.seed(),
                                results.size(),
                                results.stream()
                                        .filter(result -> result.status() == RoundResult.Status.FAILED)
                                        .count(),
                                results.stream()
                                        .filter(result -> result.status() == RoundResult.Status.ERROR)
                                        .count(),
                                results.stream().filter(RoundResult::forced).count(),
                                results.stream().mapToLong(RoundResult::writes).sum(),
                                exceptions.isEmpty() ? "none" : exceptions);
    }
}
