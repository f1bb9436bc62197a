package io.slotkeeper.core.diagnosis;

import static io.slotkeeper.core.diagnosis.AnalysisCode.AGENT_LOST;
import static io.slotkeeper.core.diagnosis.AnalysisCode.NODE_UNUSABLE;
import static io.slotkeeper.core.diagnosis.AnalysisCode.PRIMARY_BUSY;
import static io.slotkeeper.core.diagnosis.AnalysisCode.PRIMARY_CRASHED;
import static io.slotkeeper.core.diagnosis.AnalysisCode.PRIMARY_HUNG;
import static io.slotkeeper.core.diagnosis.AnalysisCode.PRIMARY_LOADING;
import static io.slotkeeper.core.diagnosis.AnalysisCode.PRIMARY_PARTITIONED;
import static io.slotkeeper.core.diagnosis.AnalysisCode.PRIMARY_REFUSES_WRITES;
import static io.slotkeeper.core.diagnosis.AnalysisCode.PRIMARY_RESTARTED_EMPTY;
import static io.slotkeeper.core.diagnosis.AnalysisCode.PRIMARY_UNREACHABLE;
import static io.slotkeeper.core.diagnosis.AnalysisCode.REPLICA_DOWN;
import static io.slotkeeper.core.diagnosis.AnalysisCode.REPLICA_REFUSES_WRITES;
import static io.slotkeeper.core.diagnosis.AnalysisCode.SHARD_LOST;
import static io.slotkeeper.core.diagnosis.AnalysisCode.SHARD_WITHOUT_REPLICA;
import static io.slotkeeper.core.diagnosis.AnalysisCode.SPLIT_CLAIM;
import static io.slotkeeper.core.diagnosis.AnalysisCode.WRONG_PRIMARY;
import static io.slotkeeper.core.diagnosis.Views.agentMoved;
import static io.slotkeeper.core.diagnosis.Views.down;
import static io.slotkeeper.core.diagnosis.Views.following;
import static io.slotkeeper.core.diagnosis.Views.nodeState;
import static io.slotkeeper.core.diagnosis.Views.observed;
import static io.slotkeeper.core.diagnosis.Views.probedPrimary;
import static io.slotkeeper.core.diagnosis.Views.replacedAtAddress;
import static io.slotkeeper.core.diagnosis.Views.resumed;
import static io.slotkeeper.core.diagnosis.Views.shard;
import static io.slotkeeper.core.diagnosis.Views.silent;
import static io.slotkeeper.core.diagnosis.Views.up;
import static io.slotkeeper.core.diagnosis.Views.with;
import static io.slotkeeper.core.diagnosis.Views.withWriteObstacle;
import static io.slotkeeper.core.diagnosis.Views.withoutLeaseEnforcement;
import static io.slotkeeper.core.diagnosis.Views.wrongPassword;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.WriteObstacle;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests {@link ShardAnalyzer}. Each row has an observed shard and the exact codes that apply to it. A near miss is
 * listed next to the row that it resembles.
 */
class AnalysisCodeTest {
    private static final ReportedNodeState EMPTY = with(nodeState(1), "another", 0, 0);

    static Stream<Arguments> rows() {
        ObservedNode unlinked2 = observed(2, ProcessState.UP, following(2, 1, false, true));
        ObservedNode unlinked3 = observed(3, ProcessState.UP, following(3, 1, false, true));
        return Stream.of(
                row("healthy", shard(up(1), up(2), up(3))),
                row("forming", shard(ShardState.FORMING, down(1), down(2), down(3))),
                row(
                        "all nodes down",
                        shard(down(1), down(2)),
                        SHARD_LOST,
                        PRIMARY_CRASHED,
                        REPLICA_DOWN,
                        SHARD_WITHOUT_REPLICA),
                row("one replica still up", shard(down(1), down(2), up(3)), PRIMARY_CRASHED, REPLICA_DOWN),
                row("primary down", shard(down(1), up(2), up(3)), PRIMARY_CRASHED),
                row(
                        "another node at the primary's address",
                        shard(replacedAtAddress(1), up(2), up(3)),
                        PRIMARY_CRASHED),
                row("the primary's agent now manages a node at another address", shard(agentMoved(1), up(2), up(3))),
                row("primary down, no replicas", shard(down(1)), SHARD_LOST, PRIMARY_CRASHED),
                row("primary hangs", shard(observed(1, ProcessState.HUNG, nodeState(1)), up(2)), PRIMARY_HUNG),
                row("primary is busy", shard(observed(1, ProcessState.BUSY, nodeState(1)), up(2)), PRIMARY_BUSY),
                row(
                        "primary does not respond",
                        shard(observed(1, ProcessState.SILENT, nodeState(1)), up(2)),
                        PRIMARY_BUSY),
                row(
                        "primary is loading",
                        shard(observed(1, ProcessState.LOADING, nodeState(1)), up(2)),
                        PRIMARY_LOADING),
                row(
                        "primary is loading data that no replica has",
                        shard(
                                observed(1, ProcessState.LOADING, nodeState(1)),
                                observed(2, ProcessState.UP, following(2, 1, false, false)))),
                row(
                        "the primary's disk is full",
                        shard(withWriteObstacle(up(1), WriteObstacle.LOG_FAILS), up(2)),
                        PRIMARY_REFUSES_WRITES),
                row(
                        "primary down, and its disk was full",
                        shard(withWriteObstacle(down(1), WriteObstacle.LOG_FAILS), up(2)),
                        PRIMARY_CRASHED),
                row(
                        "a replica's disk is full",
                        shard(up(1), withWriteObstacle(up(2), WriteObstacle.DUMP_FAILS)),
                        REPLICA_REFUSES_WRITES),
                row("restarted empty", shard(observed(1, ProcessState.UP, EMPTY), up(2)), PRIMARY_RESTARTED_EMPTY),
                row(
                        "restarted with data",
                        shard(observed(1, ProcessState.UP, with(nodeState(1), "another", 1, 0)), up(2))),
                row("flushed", shard(observed(1, ProcessState.UP, with(nodeState(1), "history", 0, 900)), up(2))),
                row(
                        "replica empty too",
                        shard(
                                observed(1, ProcessState.UP, EMPTY),
                                observed(2, ProcessState.UP, with(nodeState(2), "history", 0, 9)))),
                row(
                        "restarted empty together with a replica that has its data",
                        shard(
                                observed(1, ProcessState.UP, resumed(EMPTY, "another", 1)),
                                observed(2, ProcessState.UP, following(2, 1, true, false))),
                        PRIMARY_RESTARTED_EMPTY),
                row(
                        "primary legitimately empty, and a replica returns with old data",
                        shard(
                                observed(1, ProcessState.UP, EMPTY),
                                observed(2, ProcessState.UP, following(2, 1, true, false)))),
                row(
                        "restarted from an old RDB",
                        shard(observed(1, ProcessState.UP, resumed(nodeState(1), "history", 500)), up(2)),
                        PRIMARY_RESTARTED_EMPTY),
                row(
                        "restarted from a complete RDB",
                        shard(observed(1, ProcessState.UP, resumed(nodeState(1), "history", 5_000_000)), up(2))),
                row("primary unreachable", shard(silent(1, false), unlinked2, unlinked3), PRIMARY_UNREACHABLE),
                row(
                        "no replica reaches the primary",
                        shard(silent(1, false), probedPrimary(2, false)),
                        PRIMARY_UNREACHABLE),
                row(
                        "one replica reaches the primary",
                        shard(silent(1, false), probedPrimary(2, true), probedPrimary(3, false)),
                        PRIMARY_PARTITIONED),
                row(
                        "one replica reaches the primary, which has no lease enforcement",
                        shard(
                                withoutLeaseEnforcement(silent(1, false)),
                                probedPrimary(2, true),
                                probedPrimary(3, false)),
                        AGENT_LOST),
                row(
                        "one replica has not probed the primary",
                        shard(silent(1, false), probedPrimary(2, false), up(3)),
                        AGENT_LOST),
                row("all probes reach the primary", shard(silent(1, true), probedPrimary(2, true)), AGENT_LOST),
                row(
                        "no replica's agent sends heartbeats",
                        shard(silent(1, false), silent(2, null)),
                        PRIMARY_UNREACHABLE,
                        SHARD_WITHOUT_REPLICA),
                row("primary answers the leader's probe", shard(silent(1, true), unlinked2, unlinked3), AGENT_LOST),
                row("not probed yet", shard(silent(1, null), unlinked2), AGENT_LOST),
                row("a replica's replication link is up", shard(silent(1, false), unlinked2, up(3)), AGENT_LOST),
                row("a replica's agent is lost", shard(up(1), silent(2, false), up(3)), AGENT_LOST),
                row(
                        "replica replicates from another node",
                        shard(up(1), observed(2, ProcessState.UP, following(2, 9, true, true)), up(3)),
                        WRONG_PRIMARY),
                row("link down only", shard(up(1), unlinked2, up(3))),
                row(
                        "replica claims the shard's slots",
                        shard(up(1), observed(2, ProcessState.UP, Samples.primaryView(2)), up(3)),
                        SPLIT_CLAIM,
                        WRONG_PRIMARY),
                row(
                        "replica claims the slots during an election",
                        shard(
                                ShardState.FAILING_OVER,
                                up(1),
                                observed(2, ProcessState.UP, Samples.primaryView(2)),
                                up(3)),
                        WRONG_PRIMARY),
                row("wrong password for the primary", shard(wrongPassword(1), up(2)), NODE_UNUSABLE),
                row("replica down", shard(up(1), down(2), up(3)), REPLICA_DOWN),
                row("another node at a replica's address", shard(up(1), replacedAtAddress(2), up(3)), REPLICA_DOWN),
                row("replica hangs", shard(up(1), observed(2, ProcessState.SILENT, nodeState(2)), up(3)), REPLICA_DOWN),
                row("replica is loading", shard(up(1), observed(2, ProcessState.LOADING, nodeState(2)), up(3))),
                row("no replica up", shard(up(1), down(2), down(3)), REPLICA_DOWN, SHARD_WITHOUT_REPLICA),
                row("no replica configured", shard(up(1))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("rows")
    void reportsExactlyTheExpectedCodes(String name, ShardView view, List<AnalysisCode> codes) {
        List<Finding> findings = ShardAnalyzer.analyze(view);

        assertThat(findings.stream().map(Finding::code)).as(name).isEqualTo(codes);
        assertThat(findings).allSatisfy(finding -> assertThat(finding.text()).endsWith("."));
    }

    @Test
    void findingsNameTheCommandThatFixesThem() {
        assertThat(text(shard(up(1), down(2), up(3)), REPLICA_DOWN)).contains("`slotkeeper remove-replica a2`");
        assertThat(text(shard(up(1), replacedAtAddress(2), up(3)), REPLICA_DOWN))
                .contains("Add the new node as a replica with `slotkeeper add-replica s1 --nodes a2`")
                .contains("Remove the lost replica with `slotkeeper remove-replica a2`");
        assertThat(text(shard(up(1), silent(2, false), up(3)), AGENT_LOST)).contains("`slotkeeper forget a2`");
        assertThat(text(shard(silent(1, true), probedPrimary(2, true)), AGENT_LOST))
                .doesNotContain("forget");
        assertThat(text(shard(down(1), down(2)), SHARD_LOST)).contains("`slotkeeper reassign s1`");
    }

    private static String text(ShardView view, AnalysisCode code) {
        return ShardAnalyzer.analyze(view).stream()
                .filter(finding -> finding.code() == code)
                .map(Finding::text)
                .findFirst()
                .orElseThrow();
    }

    private static Arguments row(String name, ShardView view, AnalysisCode... codes) {
        return Arguments.of(name, view, List.of(codes));
    }
}
