package io.slotkeeper.system;

import io.slotkeeper.testkit.Percentiles;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The results of the rounds of {@link KillStormIT} in one {@code --write-safety} mode. */
record KillReport(String mode, List<WriteRule> rules, List<Round> rounds) {
    /** How a shard came to serve again. */
    enum Outcome {
        /** It failed over while the faults lasted. */
        AUTOMATIC,
        /** It waited, and continued by itself when nodes returned. */
        RESUMED,
        /** It waited for {@code failover --force}, which may lose confirmed writes. */
        FORCED
    }

    /**
     * One kill.
     *
     * @param writes how many writes were done by the first rule that waits for replicas
     * @param firstWrite the time from the kill to each writer's first write
     */
    record Round(
            KillFault fault,
            Outcome outcome,
            int writes,
            Map<WriteRule, Integer> lost,
            Map<WriteRule, Duration> firstWrite) {
        boolean breaksPromise() {
            return outcome != Outcome.FORCED
                    && lost.entrySet().stream().anyMatch(each -> each.getKey().isPromised() && each.getValue() > 0);
        }

        @Override
        public String toString() {
            return fault + ": " + outcome + ", lost " + lost;
        }
    }

    /** Returns how many writes of this rule were lost without a forced failover. */
    int lost(WriteRule rule) {
        return lost(rounds, rule, false);
    }

    private static int lost(List<Round> rounds, WriteRule rule, boolean forced) {
        return rounds.stream()
                .filter(round -> forced == (round.outcome() == Outcome.FORCED))
                .mapToInt(round -> round.lost().get(rule))
                .sum();
    }

    void print(Duration elapsed) {
        StringBuilder table = new StringBuilder("FIGURE --write-safety " + mode + ": "
                + rounds.stream().mapToLong(Round::writes).sum() + " writes with " + rules.get(1)
                + " in " + elapsed.toSeconds()
                + " s. The last columns are lost writes, and in parentheses those that --force gave up.\n");
        table.append(line("fault", "kills", Stream.of(Outcome.values()), rules.stream()));
        for (KillFault fault : KillFault.values()) {
            List<Round> some =
                    rounds.stream().filter(round -> round.fault() == fault).toList();
            table.append(some.isEmpty() ? "" : row(fault.name(), some));
        }
        table.append(row("all", rounds));
        for (WriteRule rule : rules.subList(0, 2)) {
            table.append(
                    "FIGURE " + mode + ", CRASH to the first write with " + rule + ": " + firstWrites(rule) + "\n");
        }
        System.out.print(table);
    }

    private Percentiles firstWrites(WriteRule rule) {
        return Percentiles.ofNanos(rounds.stream()
                .filter(round -> round.fault() == KillFault.CRASH)
                .map(round -> round.firstWrite().get(rule))
                .filter(Objects::nonNull)
                .mapToLong(Duration::toNanos)
                .toArray());
    }

    private String row(String name, List<Round> some) {
        return line(
                name,
                some.size(),
                Stream.of(Outcome.values())
                        .map(outcome -> some.stream()
                                .filter(round -> round.outcome() == outcome)
                                .count()),
                rules.stream().map(rule -> lost(some, rule, false) + " (" + lost(some, rule, true) + ")"));
    }

    private static String line(String name, Object kills, Stream<?> outcomes, Stream<?> losses) {
        return String.format(
                Locale.ROOT, "FIGURE %-24s%6s%s%s%n", name, kills, cells("%10s", outcomes), cells("%19s", losses));
    }

    private static String cells(String format, Stream<?> values) {
        return values.map(value -> String.format(Locale.ROOT, format, value)).collect(Collectors.joining());
    }
}
