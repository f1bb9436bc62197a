package io.slotkeeper.core.analysis;

import static io.slotkeeper.core.analysis.DataComparison.ALL;
import static io.slotkeeper.core.analysis.DataComparison.AWAITED;
import static io.slotkeeper.core.analysis.DataComparison.DIVERGED;
import static io.slotkeeper.core.analysis.DataComparison.LESS;
import static io.slotkeeper.core.analysis.DataComparison.UNKNOWN;
import static io.slotkeeper.core.analysis.Views.following;
import static io.slotkeeper.core.analysis.Views.nodeState;
import static io.slotkeeper.core.analysis.Views.observed;
import static io.slotkeeper.core.analysis.Views.resumed;
import static io.slotkeeper.core.analysis.Views.with;
import static io.slotkeeper.core.analysis.Views.withPendingDataReport;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReplicationHistory;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares a primary that has restarted with 50 keys to a replica that also has 50 keys. The replica lost its link when
 * the previous primary process exited.
 */
class DataComparisonTest {
    private static final long MANY_BYTES = 50_000_000;
    private static final String OLD = "aaaaaaaaaaaa:500:1";
    private static final String NEW = "aaaaaaaaaaaa:900:1";
    private static final ReportedNodeState REPLICA = following(2, 1, false, true);

    static Stream<Arguments> rows() {
        return Stream.of(
                row("the replica has reconnected", primary("history", 900), replica(REPLICA), ALL),
                row("a replica without data", primary("other", 0), replica(with(REPLICA, "history", 0, 0)), ALL),
                row(
                        "a primary without data",
                        observed(1, ProcessState.UP, with(nodeState(1), "other", 0, 0)),
                        replica(REPLICA),
                        LESS),
                row("the RDB of a clean shutdown", startedFromRdb(1001), replica(REPLICA), ALL),
                row("an old RDB", startedFromRdb(500), replica(REPLICA), LESS),
                row(
                        "RDBs of the same history, the replica's is newer",
                        withDataReport(startedFromRdb(500), OLD, 4),
                        withDataReport(replicaStartedFromRdb(900), OLD, 4),
                        LESS),
                row(
                        "RDBs of the same history, the replica's is older",
                        withDataReport(startedFromRdb(900), OLD, 4),
                        withDataReport(replicaStartedFromRdb(500), OLD, 4),
                        ALL),
                row(
                        "RDBs of the same history, the replica's is newer, and many writes",
                        withDataReport(
                                observed(
                                        1,
                                        ProcessState.UP,
                                        with(resumed(nodeState(1), "history", 500), "new", 50, MANY_BYTES)),
                                OLD,
                                4),
                        withDataReport(replicaStartedFromRdb(900), OLD, 4),
                        DIVERGED),
                row(
                        "an RDB from before the promotion, detectable only by the replica's offset",
                        withDataReport(
                                observed(
                                        1, ProcessState.UP, with(resumed(nodeState(1), "before", 500), "new", 50, 499)),
                                OLD,
                                4),
                        withDataReport(replica(REPLICA), OLD, 5),
                        LESS),
                row(
                        "an old file of a server that writes no history markers",
                        withDataReport(primary("other", 0), "", 4),
                        withDataReport(replica(with(REPLICA, "history", 5000, 0)), "", 5),
                        LESS),
                row(
                        "a complete file",
                        withDataReport(primary("other", 0), NEW, 4),
                        withDataReport(replica(REPLICA), NEW, 5),
                        ALL),
                row(
                        "a file that may lack the writes after its last history marker",
                        withoutWritesSinceStart(withDataReport(fenced(0), NEW, 4)),
                        withWritesAfterMarker(withDataReport(replica(REPLICA), NEW, 5)),
                        LESS),
                row(
                        "such a file with more keys: the replica lagged or received deletions",
                        withoutWritesSinceStart(withDataReport(fenced(0), NEW, 4)),
                        withWritesAfterMarker(withDataReport(replica(with(REPLICA, "history", 49, 1000)), NEW, 5)),
                        UNKNOWN),
                row(
                        "such a file, and writes since",
                        withDataReport(primary("other", 40), NEW, 4),
                        withWritesAfterMarker(withDataReport(replica(REPLICA), NEW, 5)),
                        UNKNOWN),
                row(
                        "such a file, and the primary has just begun to serve",
                        withoutWritesSinceStart(withDataReport(primary("other", 0), NEW, 4)),
                        withWritesAfterMarker(withDataReport(replica(REPLICA), NEW, 5)),
                        UNKNOWN),
                row(
                        "a file with a newer history marker than a lagging replica",
                        withoutWritesSinceStart(withDataReport(fenced(0), NEW, 4)),
                        withWritesAfterMarker(withDataReport(replica(REPLICA), OLD, 5)),
                        ALL),
                row(
                        "a large old file, whose bytes Redis 8 counts as written",
                        withoutWritesSinceStart(withDataReport(fenced(MANY_BYTES), OLD, 4)),
                        withDataReport(replica(REPLICA), NEW, 5),
                        LESS),
                row(
                        "an old file",
                        withDataReport(primary("other", 0), OLD, 4),
                        withDataReport(replica(REPLICA), NEW, 5),
                        LESS),
                row(
                        "an old file and some writes",
                        withDataReport(primary("other", 900), OLD, 4),
                        withDataReport(replica(REPLICA), NEW, 5),
                        LESS),
                row(
                        "an old file and many writes",
                        withDataReport(primary("other", MANY_BYTES), OLD, 4),
                        withDataReport(replica(REPLICA), NEW, 5),
                        DIVERGED),
                row(
                        "an old file, and possibly many writes that were not counted",
                        withDataReport(primary("other", 900), OLD, 600),
                        withDataReport(replica(REPLICA), NEW, 605),
                        DIVERGED),
                row(
                        "a file of another cluster",
                        withDataReport(primary("other", 0), "bbbbbbbbbbbb:1:1", 4),
                        withDataReport(replica(REPLICA), NEW, 5),
                        DIVERGED),
                row(
                        "a replica whose agent has not reported the broken link yet",
                        withDataReport(primary("other", 0), OLD, 4),
                        withDataReport(replica(following(2, 1, true, true)), OLD, -1),
                        AWAITED),
                row(
                        "a replica whose data report predates the broken link",
                        withDataReport(primary("other", 0), OLD, 4),
                        withDataReport(replica(REPLICA), OLD, -1),
                        AWAITED),
                row(
                        "Redis 6.2, and the former primary, which is still running",
                        withDataReport(primary("other", 0), null, 4),
                        withDataReport(replica(following(2, 1, false, false)), null, 600),
                        UNKNOWN),
                row(
                        "Redis 6.2",
                        withDataReport(primary("other", 0), null, 4),
                        withDataReport(replica(REPLICA), null, 5),
                        LESS),
                row(
                        "Redis 6.2, and many writes",
                        withDataReport(primary("other", MANY_BYTES), null, 4),
                        withDataReport(replica(REPLICA), null, 5),
                        UNKNOWN),
                row(
                        "Redis 6.2, and a link that was down before",
                        withDataReport(primary("other", 0), null, 4),
                        withDataReport(replica(REPLICA), null, 900),
                        UNKNOWN),
                row(
                        "Redis 6.2, and a replica that has restarted too",
                        withDataReport(primary("other", 0), null, 4),
                        withDataReport(replica(following(2, 1, false, false)), null, -1),
                        ALL),
                row(
                        "an elected primary after a flush, and the former primary with an old file",
                        withDataReport(elected(1), NEW, 4),
                        withDataReport(replica(REPLICA), OLD, 5),
                        ALL),
                row(
                        "an elected primary without writes, and the former primary with an old file",
                        withDataReport(elected(0), NEW, 4),
                        withDataReport(replica(REPLICA), OLD, 5),
                        ALL),
                row(
                        "a primary that was elected without data",
                        withDataReport(elected(1), "bbbbbbbbbbbb:1:2", 4),
                        withDataReport(replica(REPLICA), OLD, 5),
                        LESS),
                row(
                        "an elected primary whose data report is pending",
                        withPendingDataReport(elected(1)),
                        replica(REPLICA),
                        AWAITED),
                row("an elected primary with as many keys", withPendingDataReport(elected(50)), replica(REPLICA), ALL),
                row(
                        "an elected primary of Redis 6.2 with far fewer keys",
                        withDataReport(elected(1), null, 4),
                        withDataReport(replica(REPLICA), null, 5),
                        UNKNOWN),
                row(
                        "a primary that has just started",
                        withPendingDataReport(primary("other", 0)),
                        replica(REPLICA),
                        AWAITED),
                row("agents of an earlier release", primary("other", 0), replica(REPLICA), ALL),
                row(
                        "agents of an earlier release, and far fewer keys",
                        observed(1, ProcessState.UP, with(nodeState(1), "other", 9, 0)),
                        replica(REPLICA),
                        LESS));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("rows")
    void comparesThePrimarysDataWithTheReplicas(
            String description, ObservedNode primary, ObservedNode replica, DataComparison expected) {
        assertThat(DataComparison.of(primary, replica)).isEqualTo(expected);
    }

    private static ObservedNode primary(String history, long offset) {
        return observed(1, ProcessState.UP, with(nodeState(1), history, 50, offset));
    }

    private static ObservedNode fenced(long offset) {
        return observed(1, ProcessState.UP, Views.fenced(with(nodeState(1), "other", 50, offset)));
    }

    private static ObservedNode withoutWritesSinceStart(ObservedNode primary) {
        return Views.withData(primary, primary.data().orElseThrow().with(false, true));
    }

    private static ObservedNode withWritesAfterMarker(ObservedNode replica) {
        return Views.withData(replica, replica.data().orElseThrow().with(true, false));
    }

    private static ObservedNode elected(long keys) {
        return observed(1, ProcessState.UP, Views.elected(with(nodeState(1), "other", keys, 1000)));
    }

    private static ObservedNode replica(ReportedNodeState nodeState) {
        return observed(2, ProcessState.UP, nodeState);
    }

    private static ObservedNode startedFromRdb(long offset) {
        return observed(1, ProcessState.UP, resumed(nodeState(1), "history", offset));
    }

    private static ObservedNode replicaStartedFromRdb(long offset) {
        return replica(with(resumed(following(2, 1, false, false), "history", offset), "its own", 50, offset - 1));
    }

    /**
     * Adds a data report to the node.
     *
     * @param seconds the uptime of a primary, or the time for which a replica's link has been down
     */
    private static ObservedNode withDataReport(ObservedNode node, String history, long seconds) {
        ReportedNodeState nodeState = node.reportedState().orElseThrow();
        DataReport report = new DataReport(
                node.node().agent(),
                nodeState.runId(),
                nodeState.replicationId(),
                Optional.ofNullable(history).map(ReplicationHistory::parse),
                seconds,
                seconds,
                0,
                "");
        return Views.withData(node, report);
    }

    private static Arguments row(
            String description, ObservedNode primary, ObservedNode replica, DataComparison expected) {
        return Arguments.of(description, primary, replica, expected);
    }
}
