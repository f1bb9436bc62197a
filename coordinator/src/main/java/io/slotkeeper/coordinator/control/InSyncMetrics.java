package io.slotkeeper.coordinator.control;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import java.util.List;

/** The in-sync set of each shard that protects confirmed writes. Other shards have no such series. */
final class InSyncMetrics {
    private final GaugeSeries replicas;
    private final GaugeSeries acks;

    InSyncMetrics(MeterRegistry registry) {
        replicas = new GaugeSeries(registry, "slotkeeper.shard.in.sync.replicas", "replicas in a shard's in-sync set");
        acks = new GaugeSeries(registry, "slotkeeper.shard.acks", "acknowledgments that confirm a write to a shard");
    }

    void observe(SlotMap map) {
        List<Shard> shards = map.shards().stream()
                .filter(shard -> map.acksOf(shard).isPresent())
                .toList();
        replicas.set(
                shards,
                InSyncMetrics::labels,
                shard -> map.inSyncSets().get(shard.id()).members().size());
        acks.set(shards, InSyncMetrics::labels, shard -> map.acksOf(shard).orElseThrow());
    }

    private static Tags labels(Shard shard) {
        return Tags.of("shard", shard.id());
    }
}
