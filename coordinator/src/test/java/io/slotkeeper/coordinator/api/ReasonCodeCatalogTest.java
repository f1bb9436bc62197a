package io.slotkeeper.coordinator.api;

import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.coordinator.notify.NotifyOptions;
import io.slotkeeper.core.candidate.SkipReason;
import io.slotkeeper.core.diagnosis.AnalysisCode;
import io.slotkeeper.core.failover.AbortCode;
import io.slotkeeper.core.operation.Shortfall;
import io.slotkeeper.core.plan.PlanRefusal;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.raftlog.ReasonCodes;
import io.slotkeeper.core.raftlog.RecordType;
import io.slotkeeper.core.raftlog.Severity;
import io.slotkeeper.core.request.RefusalCode;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Keeps the sources, {@link ReasonCodes} and {@code docs/troubleshooting.md} consistent.
 *
 * <p>Every upper-case string literal in {@code core} and {@code coordinator} counts as a history code, unless one of
 * the lists below names it.
 */
class ReasonCodeCatalogTest {
    private static final Path GUIDE = Path.of("../docs/troubleshooting.md");
    private static final Path CORE = Path.of("../libs/core");
    private static final Path COORDINATOR = Path.of("src/main/java");

    private static final PathMatcher MAIN_SOURCE =
            FileSystems.getDefault().getPathMatcher("glob:**src/main/java/**.java");

    private static final Pattern LITERAL = Pattern.compile("\"([A-Z][A-Z_]+[A-Z])\"");
    private static final Pattern HEADING = Pattern.compile("(?m)^### ([A-Z_]+)$");
    private static final Pattern FIRST_CELL = Pattern.compile("(?m)^\\|[^|]*");
    private static final Pattern LISTED_CODE = Pattern.compile("(?:<a id=\"([a-z_]+)\"></a>)?`([A-Z_]+)`");

    /** Redis commands and replies, and other literals that only look like codes. */
    private static final Set<String> NOT_CODES =
            words("DUMP EXEC MULTI PSYNC PTTL UNLINK FUNCTION LOAD REPLACE PONG RESET DENY SLOTSNAP NOPERM REST");

    /** Codes that appear only in logs or as the cause of a slot map update. */
    private static final Set<String> NOT_IN_HISTORY = words("SETTINGS_IGNORED SPARES_USED SPARES_WAIT KEYS_LEFT"
            + " MIGRATION_STARTED SLOTS_MOVED MIGRATION_TAKEN_BACK SHARD_ADDED REPLICA_ADDED REPLICA_REMOVED"
            + " NODE_FORGOTTEN NODE_DOWN NODE_UP");

    /** Codes that only a stored history of an earlier release has. */
    private static final Set<String> STORED_ONLY = words("PRIMARY_KILLED LEASE_LONGER LEASE_SHORTER");

    /** The refusals that a failed automatic switchover records, in addition to those of an {@link AbortCode}. */
    private static final Set<RefusalCode> RECORDED_REFUSALS =
            Set.of(RefusalCode.NO_ELIGIBLE_REPLICA, RefusalCode.OPERATION_IN_PROGRESS, RefusalCode.OUTCOME_UNKNOWN);

    @Test
    void catalogHasExactlyTheHistoryCodesOfTheSources() throws IOException {
        Set<String> codes = literals(CORE);
        codes.removeAll(NOT_IN_HISTORY);
        codes.addAll(STORED_ONLY);
        codes.addAll(names(
                AnalysisCode.values(),
                SkipReason.values(),
                AbortCode.values(),
                MoveProblem.values(),
                Shortfall.values()));
        codes.add(RecordType.OPERATION_REPLANNED.name());
        RECORDED_REFUSALS.forEach(refusal -> codes.add(refusal.name()));
        Stream.of(AbortCode.values()).forEach(abort -> codes.add(abort.refusal().name()));
        Stream.of(NodeProblem.values())
                .filter(problem -> problem != NodeProblem.NONE)
                .forEach(problem -> codes.add("NODE_" + problem.name()));

        assertSameCodes("ReasonCodes", ReasonCodes.all(), codes);
    }

    /** The dashboard finds an entry by its heading, or by the first cell of its table row. */
    @Test
    void guideHasOneEntryForEachCode() throws IOException {
        Set<String> codes = names(PlanRefusal.values());
        codes.addAll(literals(COORDINATOR));
        // RefusalCodesTest checks that docs/protocol.md lists these.
        codes.removeAll(names(RefusalCode.values(), ProblemCode.values()));
        codes.addAll(NOT_IN_HISTORY);
        codes.addAll(ReasonCodes.all());
        List<String> documented = Stream.concat(headings(), listedCodes().map(code -> code.group(2)))
                .toList();

        assertThat(documented).doesNotHaveDuplicates();
        assertSameCodes("the entries of " + GUIDE, Set.copyOf(documented), codes);
    }

    /** Alerts link to the code in lower case. */
    @Test
    void guideHasAnAnchorForEachHistoryCode() throws IOException {
        Stream<String> anchored = listedCodes()
                .filter(code -> code.group(2).toLowerCase(Locale.ROOT).equals(code.group(1)))
                .map(code -> code.group(2));

        assertSameCodes(
                "the anchors of " + GUIDE,
                Set.copyOf(Stream.concat(headings(), anchored).toList()),
                ReasonCodes.all());
    }

    @Test
    void codesOutsideTheHistoryStillExist() throws IOException {
        assertThat(literals(CORE)).containsAll(NOT_IN_HISTORY);
    }

    @Test
    void defaultNotificationCodesCanFire() {
        assertThat(ReasonCodes.all()).containsAll(NotifyOptions.DEFAULT_CODES);
    }

    @Test
    void severityFollowsTheCatalogAndDefaultsToInfo() {
        assertThat(ReasonCodes.severityOf("NODE_REGISTERED")).isEqualTo(Severity.ROUTINE);
        assertThat(ReasonCodes.severityOf("REPLICA_DOWN")).isEqualTo(Severity.WARNING);
        assertThat(ReasonCodes.severityOf("SHARD_LOST")).isEqualTo(Severity.CRITICAL);
        assertThat(ReasonCodes.severityOf("FROM_A_LATER_RELEASE")).isEqualTo(Severity.INFO);
        assertThat(ReasonCodes.isKnown("FROM_A_LATER_RELEASE")).isFalse();
    }

    private static Stream<String> headings() throws IOException {
        return HEADING.matcher(Files.readString(GUIDE)).results().map(heading -> heading.group(1));
    }

    private static Stream<MatchResult> listedCodes() throws IOException {
        return FIRST_CELL
                .matcher(Files.readString(GUIDE))
                .results()
                .flatMap(cell -> LISTED_CODE.matcher(cell.group()).results());
    }

    private static void assertSameCodes(String place, Set<String> listed, Set<String> expected) {
        assertThat(expected.stream().filter(code -> !listed.contains(code)))
                .as("codes to add to %s", place)
                .isEmpty();
        assertThat(listed.stream().filter(code -> !expected.contains(code)))
                .as("codes to remove from %s", place)
                .isEmpty();
    }

    private static Set<String> literals(Path sources) throws IOException {
        Set<String> found = new TreeSet<>();
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file : files.filter(MAIN_SOURCE::matches).toList()) {
                LITERAL.matcher(Files.readString(file)).results().forEach(literal -> found.add(literal.group(1)));
            }
        }
        found.removeAll(NOT_CODES);
        return found;
    }

    private static Set<String> names(Enum<?>[]... enums) {
        return Arrays.stream(enums).flatMap(Arrays::stream).map(Enum::name).collect(toCollection(TreeSet::new));
    }

    private static Set<String> words(String text) {
        return Set.of(text.split(" ", -1));
    }
}
