package io.slotkeeper.coordinator.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.plan.Placement;
import io.slotkeeper.core.protocol.DrillFault;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.DrillRequest;
import io.slotkeeper.core.request.DrillResult;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.MaintenanceResult;
import io.slotkeeper.core.request.ManagementAction;
import io.slotkeeper.core.request.ManagementRequest;
import io.slotkeeper.core.request.ManagementResult;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Request;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.json.JsonObject;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The JSON texts in this test are the wire format of release 0.4.0. Never change them. */
class RequestCodecTest {
    private static final String ID = "00000000000000000000000000000000000000a1";
    private static final Node NODE = new Node(new NodeId(ID), "10.0.0.1", 6379, 16379, "a", "a1");
    private static final String NODE_FIELDS =
            "'id':'" + ID + "','host':'10.0.0.1','port':6379,'busPort':16379,'zone':'a','agent':'a1'";

    static Stream<Arguments> requests() {
        return Stream.of(
                Arguments.of(
                        "promote",
                        new PromotionRequest(ElectionKind.SWITCHOVER, "s1", Optional.of("a2"), 2000),
                        "{'kind':'SWITCHOVER','shard':'s1','to':'a2','timeoutMillis':2000}"),
                Arguments.of(
                        "promote",
                        new PromotionRequest(ElectionKind.FAILOVER, "s1", Optional.empty(), 2000),
                        "{'kind':'FAILOVER','shard':'s1','to':null,'timeoutMillis':2000}"),
                Arguments.of(
                        "upkeep",
                        new MaintenanceRequest.Pause("", 60_000, "New kernel"),
                        "{'pause':'','forMillis':60000,'reason':'New kernel'}"),
                Arguments.of("upkeep", new MaintenanceRequest.Resume("s1"), "{'resume':'s1'}"),
                Arguments.of(
                        "upkeep",
                        new MaintenanceRequest.Drain("a1", 2000, true),
                        "{'drain':'a1','timeoutMillis':2000,'dryRun':true}"),
                Arguments.of("upkeep", new MaintenanceRequest.Undrain("a1"), "{'undrain':'a1'}"),
                Arguments.of(
                        "upkeep",
                        new MaintenanceRequest.SentinelLookup(new NodeId("a".repeat(40))),
                        "{'sentinellookup':'" + "a".repeat(40) + "'}"),
                Arguments.of(
                        "custody",
                        new ManagementRequest(ManagementAction.ADOPT, true, Optional.empty()),
                        "{'wish':'ADOPT','dryRun':true}"),
                Arguments.of(
                        "drill",
                        new DrillRequest(DrillFault.HANG, "a1", 5000, false),
                        "{'fault':'HANG','target':'a1','forMillis':5000,'dryRun':false}"));
    }

    static Stream<Arguments> results() {
        Result refused = new Result.Refused(RefusalCode.UNKNOWN_SHARD, "There is none.");
        String refusal = "{'code':'UNKNOWN_SHARD','text':'There is none.'}";
        return Stream.of(
                Arguments.of(RequestCodec.PROMOTION, refused, refusal),
                Arguments.of(RequestCodec.MAINTENANCE, refused, refusal),
                Arguments.of(RequestCodec.MANAGEMENT, refused, refusal),
                Arguments.of(RequestCodec.DRILL, refused, refusal),
                Arguments.of(
                        RequestCodec.PROMOTION,
                        new PromotionResult.Promoted(43, NODE, 5123, 2001, ""),
                        "{'version':43,'tookMicros':5123,'blockedMicros':2001,'loss':''," + NODE_FIELDS + "}"),
                Arguments.of(
                        RequestCodec.MAINTENANCE,
                        new MaintenanceResult.Done("s1", Optional.of(NODE.id()), 0, "It is done."),
                        "{'shard':'s1','node':'" + ID + "','leftMillis':0,'text':'It is done.'}"),
                Arguments.of(
                        RequestCodec.MAINTENANCE,
                        new MaintenanceResult.Done("", Optional.empty(), 5000, "It is paused."),
                        "{'shard':'','node':null,'leftMillis':5000,'text':'It is paused.'}"),
                Arguments.of(
                        RequestCodec.MANAGEMENT,
                        new ManagementResult.Accepted("Three nodes."),
                        "{'text':'Three nodes.'}"),
                Arguments.of(
                        RequestCodec.DRILL,
                        new DrillResult.Started(DrillFault.HANG, "It hangs.", false),
                        "{'fault':'HANG','text':'It hangs.','dryRun':false}"));
    }

    private static JsonObject json(String text) {
        return new JsonObject(text.replace('\'', '"'));
    }

    private static JsonObject sent(JsonObject written) {
        return new JsonObject(written.encode());
    }

    @ParameterizedTest
    @MethodSource("requests")
    void requestsKeepTheReleasedFormat(String address, Request<?> request, String text) {
        RequestCodec codec = RequestCodec.of(request);
        assertThat(codec.address()).isEqualTo(address);
        assertThat(codec.readRequest(json(text))).isEqualTo(request);
        assertThat(sent(codec.write(request)).getMap())
                .containsAllEntriesOf(json(text).getMap());
    }

    @ParameterizedTest
    @MethodSource("results")
    void resultsKeepTheReleasedFormat(RequestCodec codec, Result result, String text) {
        assertThat(codec.readResult(json(text))).isEqualTo(result);
        assertThat(sent(codec.write(result)).getMap())
                .containsAllEntriesOf(json(text).getMap());
    }

    /** Operation requests and results use a binary encoding. */
    @Test
    void operationsKeepTheReleasedFormat() {
        OperationRequest start = new OperationRequest.Start(
                OperationKind.MOVE,
                SlotSet.parse("0-63"),
                "s2",
                Placement.RING,
                Map.of("s2", 0.5),
                List.of("a1"),
                MoveSettings.DEFAULTS,
                true);
        assertThat(bytes(RequestCodec.OPERATION.write(start)))
                .isEqualTo(
                        "01000000044d4f564500000001000000000000003f0000000273320000000452494e4700000001000000027332000000"
                                + "03302e350000000100000002613100000000000000000000000001000000000000044c41535401");
        assertThat(bytes(RequestCodec.OPERATION.write(
                        new OperationRequest.Control(7, OperationRequest.Action.THROTTLE, 500))))
                .isEqualTo("020000000000000007000000085448524f54544c4500000000000001f4");
        Result refused = new Result.Refused(RefusalCode.WRONG_STATE, "No.");
        assertThat(bytes(RequestCodec.OPERATION.write(refused)))
                .isEqualTo("030000000b57524f4e475f5354415445000000034e6f2e");
    }

    private static String bytes(JsonObject written) {
        return HexFormat.of().formatHex(written.getBinary("bytes"));
    }

    static Stream<Request<?>> laterRequests() {
        return Stream.of(
                new PromotionRequest(ElectionKind.FAILOVER, "s1", Optional.empty(), 2000, true, Optional.of("b"), true),
                new ManagementRequest(ManagementAction.RELEASE, false, Optional.of("jobs")),
                new MaintenanceRequest.Reassign("s1", true),
                new MaintenanceRequest.Declare("user:app", Optional.of("on"), true, false, false),
                new MaintenanceRequest.Declare("setting:save", Optional.empty(), false, false, false),
                new MaintenanceRequest.Declare("setting:maxmemory", Optional.of("1"), false, true, true),
                new OperationRequest.Control(7, OperationRequest.Action.ABORT, 0),
                new OperationRequest.Start(
                        OperationKind.MOVE,
                        SlotSet.parse("0-63"),
                        "s2",
                        Placement.BALANCED,
                        Map.of("s2", 0.5),
                        List.of("a1"),
                        MoveSettings.DEFAULTS,
                        true));
    }

    @ParameterizedTest
    @MethodSource("laterRequests")
    void otherRequestsRoundTrip(Request<?> request) {
        RequestCodec codec = RequestCodec.of(request);
        assertThat(codec.readRequest(codec.write(request).copy())).isEqualTo(request);
    }

    /** Release 0.4.0 ignores the field {@code dryRun}, and would otherwise promote the replica. */
    @Test
    void aDryRunOfAPromotionHasItsOwnKind() {
        PromotionRequest request = new PromotionRequest(
                ElectionKind.FAILOVER, "s1", Optional.empty(), 2000, true, Optional.empty(), false);
        JsonObject written = RequestCodec.PROMOTION.write(request);
        assertThat(Stream.of(ElectionKind.values()).map(ElectionKind::name)).doesNotContain(written.getString("kind"));
        assertThat(RequestCodec.PROMOTION.readRequest(written)).isEqualTo(request);
    }

    @Test
    void theOtherSpellingsOfThePreviousReleaseAreRead() {
        assertThat(RequestCodec.MANAGEMENT.readRequest(
                        json("{'wish':'ON_GROUP_RELEASE','dryRun':false,'group':'jobs'}")))
                .isEqualTo(new ManagementRequest(ManagementAction.RELEASE, false, Optional.of("jobs")));
        assertThat(RequestCodec.MAINTENANCE.readRequest(
                        json("{'checkDeclaration':'user:app','value':'+get','dryRun':true}")))
                .isEqualTo(new MaintenanceRequest.Declare("user:app", Optional.of("+get"), false, false, true));
        assertThat(RequestCodec.PROMOTION.addresses()).contains("promote-extended");
    }

    @Test
    void anUnknownRequestOfALaterReleaseIsRefused() {
        assertThatThrownBy(() -> RequestCodec.MAINTENANCE.readRequest(json("{'polish':'a1'}")))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
