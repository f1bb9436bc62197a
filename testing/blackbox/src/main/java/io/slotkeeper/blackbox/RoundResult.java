package io.slotkeeper.blackbox;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.slotkeeper.blackbox.check.Verdict;
import io.slotkeeper.blackbox.check.Violation;
import io.slotkeeper.blackbox.history.Event.Forced;
import io.slotkeeper.blackbox.history.History;
import io.slotkeeper.blackbox.plan.Names;
import io.slotkeeper.blackbox.plan.Round;
import java.io.IOException;
import java.util.List;

/**
 * One line of the results file.
 *
 * @param replay the command that runs this round alone; it also identifies the round
 * @param problems the violations, or what kept the round from being judged
 * @param exceptions the known exceptions that matched
 * @param forced whether a shard waited for {@code failover --force} after healing
 * @param writes the number of writes that were served
 */
record RoundResult(
        int round,
        long seed,
        String description,
        Status status,
        List<String> problems,
        List<String> exceptions,
        boolean forced,
        long writes,
        long seconds,
        String replay) {
    private static final ObjectMapper JSON = new ObjectMapper();

    enum Status {
        PASSED,
        FAILED,
        /** The round could not be run or judged. */
        ERROR
    }

    static RoundResult judged(Options options, Round round, History history) {
        Verdict verdict = Verdict.of(history);
        return new RoundResult(
                round.number(),
                options.seed(),
                round.toString(),
                verdict.violations().isEmpty() ? Status.PASSED : Status.FAILED,
                verdict.violations().stream().map(Violation::toString).toList(),
                verdict.exceptions().stream().map(Names::of).toList(),
                history.all(Forced.class).findAny().isPresent(),
                history.tags().stream().flatMap(history::served).count(),
                history.end() / 1000,
                options.replay(round.number()));
    }

    static RoundResult error(Options options, Round round, String cause) {
        return new RoundResult(
                round.number(),
                options.seed(),
                round.toString(),
                Status.ERROR,
                List.of(cause),
                List.of(),
                false,
                0,
                0,
                options.replay(round.number()));
    }

    static RoundResult parse(String line) throws IOException {
        return JSON.readValue(line, RoundResult.class);
    }

    String toJson() throws IOException {
        return JSON.writeValueAsString(this);
    }

    boolean passed() {
        return status == Status.PASSED;
    }

    String report() {
        StringBuilder text = new StringBuilder("%4d %-6s %3d s  %s".formatted(round, status, seconds, description));
        exceptions.forEach(exception -> text.append("  [").append(exception).append(']'));
        text.append(forced ? "  [forced]" : "");
        problems.forEach(problem -> text.append("\n       ").append(problem));
        return text.append(passed() ? "" : "\n       replay: " + replay).toString();
    }
}
