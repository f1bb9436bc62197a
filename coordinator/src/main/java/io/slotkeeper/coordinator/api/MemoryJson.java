package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.core.plan.MemoryBalance;
import io.slotkeeper.core.protocol.MeasuringMethod;
import io.slotkeeper.core.request.MemoryReport;

/** Builds the {@code memory} object in the dry run of a rebalance by memory. Stateless and thread-safe. */
final class MemoryJson {
    private MemoryJson() {}

    static ObjectNode of(MemoryReport report) {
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
}
