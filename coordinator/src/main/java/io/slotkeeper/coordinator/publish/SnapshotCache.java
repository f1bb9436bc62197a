package io.slotkeeper.coordinator.publish;

import io.slotkeeper.core.map.SlotMap;

/** Encodes the newest map on first use and caches the frame. The version identifies the map. Thread-safe. */
final class SnapshotCache {
    private MapFrame frame = FrameEncoder.snapshot(SlotMap.empty());

    synchronized MapFrame of(SlotMap map) {
        if (map.version() != frame.version()) {
            frame = FrameEncoder.snapshot(map);
        }
        return frame;
    }
}
