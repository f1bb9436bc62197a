package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.coordinator.publish.FrameEncoder;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.MoveJournal;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.Operations;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.overview.LiveProgress;
import io.slotkeeper.core.plan.MemoryBalance;
import io.slotkeeper.core.protocol.MeasuringMethod;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.ScanStats;
import io.slotkeeper.core.request.MemoryReport;
import io.slotkeeper.core.request.OperationResult;
import io.slotkeeper.core.slot.SlotSet;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Builds the JSON documents that describe operations. Stateless and thread-safe. */
final class OperationJson {
    private OperationJson() {}

    static ObjectNode list(Operations operations, Optional<LiveProgress> live) {
        ObjectNode json = ApiJson.object();
        ArrayNode array = json.putArray("operations");
        operations.all().forEach(operation -> array.add(operation(operations, operation, live)));
        return json;
    }

    /**
     * Describes one operation.
     *
     * @param all all operations, used to explain what a queued operation is waiting for
     * @param live the progress of the running operation, if there is one
     */
    static ObjectNode operation(Operations all, Operation operation, Optional<LiveProgress> live) {
        LiveProgress progress =
                live.filter(l -> l.operation() == operation.id()).orElse(null);
        MoveJournal journal = operation.journal();
        ObjectNode json = ApiJson.object()
                .put("id", operation.id())
                .put("kind", operation.plan().kind().label())
                .put("state", operation.state().label())
                .put("code", operation.status().code())
                .put("text", operation.plan().text())
                .put("reason", operation.status().text());
        json.put(
                "waitingFor",
                operation.state() == OperationState.QUEUED
                        ? (operation.plan().nodes().stream().anyMatch(Node::isStandalone)
                                        ? all.of(operation.plan().shard())
                                        : all)
                                .waitReason(operation)
                        : progress == null ? "" : progress.waitingFor());
        json.put("shard", operation.plan().shard());
        json.put("startedAt", Instant.ofEpochMilli(operation.startedAtMillis()).toString())
                .put("endedAt", endedAt(operation))
                .put("keysPerSecond", operation.settings().keysPerSecond())
                .put("bigKeyBytes", operation.settings().bigKeyBytes())
                .put("bigKeys", operation.settings().bigKeys().label());
        int open = journal.batches().stream()
                .filter(SlotBatch::isOpen)
                .mapToInt(w -> w.move().slots().size())
                .sum();
        // After replanning, the plan no longer includes the slots that have already been migrated.
        int known =
                journal.progress().slotsDone() + journal.progress().slotsSkipped() + open + journal.pendingSlotCount();

        json.putObject("progress")
                .put("slots", Math.max(operation.plan().slots().size(), known))
                .put("slotsDone", journal.progress().slotsDone())
                .put("slotsOpen", open)
                .put("slotsWaiting", journal.pendingSlotCount())
                .put("slotsSkipped", journal.progress().slotsSkipped())
                .put("keys", progress == null ? journal.progress().keys() : progress.keys())
                .put("bytes", progress == null ? journal.progress().bytes() : progress.bytes())
                .put("keysTotal", progress == null ? journal.progress().keys() : progress.keysTotal())
                .put("keysPerSecond", progress == null ? 0 : progress.keysPerSecond())
                .put("bytesPerSecond", progress == null ? 0 : progress.bytesPerSecond())
                .put("etaMillis", progress == null || progress.etaMillis() < 0 ? null : progress.etaMillis());
        addMeasure(json, operation.plan());
        json.set("nodes", nodes(operation.plan()));
        json.set("moves", moves(operation.plan().moves()));
        return json;
    }

    private static void addMeasure(ObjectNode json, OperationPlan plan) {
        if (plan.kind() == OperationKind.REBALANCE_BY_MEMORY) {
            json.put("by", "memory");
        }
    }

    private static String endedAt(Operation operation) {
        return operation.isLive()
                ? null
                : Instant.ofEpochMilli(operation.endedAtMillis()).toString();
    }

    static ObjectNode plan(OperationResult.Planned planned) {
        OperationPlan plan = planned.plan();
        ObjectNode json = ApiJson.object()
                .put("dryRun", true)
                .put("kind", plan.kind().label())
                .put("text", plan.text())
                .put("shard", plan.shard())
                .put("slots", plan.slots().size());
        addMeasure(json, plan);
        planned.memory().ifPresent(memory -> json.set("memory", memory(memory)));
        json.set("nodes", nodes(plan));
        ArrayNode moves = moves(plan.moves());
        for (int i = 0; i < moves.size(); i++) {
            Optional<ScanStats> estimate = planned.weights().get(i);
            ObjectNode move = addSizeEstimate((ObjectNode) moves.get(i), estimate);
            move.set(
                    "bigKeySlots",
                    FrameEncoder.slots(estimate.map(ScanStats::bigSlots).orElse(SlotSet.empty())));
            OptionalLong left = planned.memoryLeft().get(i);
            move.put("targetMemoryLeft", left.isPresent() ? left.getAsLong() : null);
        }
        json.set("moves", moves);
        ArrayNode problems = json.putArray("problems");
        planned.memoryWarnings()
                .forEach((shard, text) -> problems.addObject()
                        .put("code", MoveProblem.TARGET_OUT_OF_MEMORY.name())
                        .put("shard", shard)
                        .put("text", text));
        planned.obstacles()
                .forEach(obstacle -> problems.addObject()
                        .put("code", obstacle.code())
                        .put("shard", obstacle.shard())
                        .put("text", obstacle.text()));
        return json;
    }

    static ObjectNode addSizeEstimate(ObjectNode json, Optional<ScanStats> estimate) {
        return json.put("keys", estimate.map(ScanStats::keys).orElse(null))
                .put("bytes", estimate.map(ScanStats::bytes).orElse(null))
                .put("biggestKeyBytes", estimate.map(ScanStats::biggestBytes).orElse(null));
    }

    /** Describes the effect of a rebalance by memory. */
    private static ObjectNode memory(MemoryReport report) {
        MemoryBalance balance = report.balance();
        ObjectNode json = ApiJson.object()
                .put("bytesToMove", balance.bytesToMove())
                .put("toleranceBytes", balance.toleranceBytes());
        ArrayNode shards = json.putArray("shards");
        for (MemoryBalance.ShardChange shard : balance.shards()) {
            MeasuringMethod method = report.methods().get(shard.shard());
            shards.addObject()
                    .put("shard", shard.shard())
                    .put("weight", shard.weight())
                    .put("bytesBefore", shard.bytesBefore())
                    .put("bytesAfter", shard.bytesAfter())
                    .put("slotsBefore", shard.slotsBefore())
                    .put("slotsAfter", shard.slotsAfter())
                    .put("limitedByMaxmemory", shard.limitedByMaxmemory())
                    .put("method", method == null ? null : method.label());
        }
        ArrayNode oversized = json.putArray("oversizedSlots");
        for (MemoryBalance.OversizedSlot slot : balance.oversizedSlots()) {
            oversized
                    .addObject()
                    .put("slot", slot.slot())
                    .put("shard", slot.shard())
                    .put("bytes", slot.bytes());
        }
        return json;
    }

    /** Lists the nodes that form a new shard, join a shard, or leave. */
    private static ArrayNode nodes(OperationPlan plan) {
        ArrayNode array = ApiJson.object().putArray("nodes");
        Stream.concat(plan.added().stream().flatMap(Shard::nodes), plan.nodes().stream())
                .forEach(node -> array.addObject()
                        .put("id", node.id().hex())
                        .put("agent", node.agent())
                        .put("host", node.host())
                        .put("port", node.port()));
        return array;
    }

    private static ArrayNode moves(List<SlotMove> moves) {
        ArrayNode array = ApiJson.object().putArray("moves");
        for (SlotMove move : moves) {
            array.addObject()
                    .put("from", move.from())
                    .put("to", move.to())
                    .put("count", move.slots().size())
                    .set("slots", FrameEncoder.slots(move.slots()));
        }
        return array;
    }
}
