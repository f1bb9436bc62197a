package io.slotkeeper.transfer.backup;

import io.slotkeeper.transfer.rdb.RdbKey;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** Adds up what the selected keys require from the cluster: memory, modules and encodings. Thread-safe. */
final class KeyTally implements RdbSummary.KeyVisitor {
    /** A key with a longer TTL is expected to outlast the restore. */
    private static final long LASTING_MILLIS = TimeUnit.DAYS.toMillis(1);

    private final RestoreTarget target;
    private final long startMillis;
    private final SlotBytes bytes = new SlotBytes();
    private final LongAdder lastingKeys = new LongAdder();
    private final Map<String, KeySample> obstacles = new ConcurrentSkipListMap<>();
    private final Map<String, KeySample> losses = new ConcurrentSkipListMap<>();
    private volatile boolean needsModules;

    KeyTally(RestoreTarget target) {
        this.target = target;
        this.startMillis = target.nowMillis();
    }

    @Override
    public void visit(RdbKey key) throws RestoreFailure {
        target.requireWithinBulkLimit(key.name(), key.size() - key.name().length);
        bytes.add(key);
        if (isLasting(key)) {
            lastingKeys.increment();
        }
        if (key.needsModule()) {
            needsModules = true;
        }
        target.dialect()
                .obstacle(key)
                .ifPresent(reason -> sample(obstacles, reason).add(key.name()));
        target.dialect().loss(key).ifPresent(what -> sample(losses, what).add(key.name()));
    }

    private static KeySample sample(Map<String, KeySample> samples, String reason) {
        return samples.computeIfAbsent(reason, _ -> new KeySample());
    }

    /**
     * Returns whether the key must still exist when the restore ends. A hash with field TTLs need not, because it
     * disappears with its last field.
     */
    boolean isLasting(RdbKey key) {
        return !key.isExpiredAt(startMillis + LASTING_MILLIS) && !key.hasFieldTtls();
    }

    SlotBytes bytes() {
        return bytes;
    }

    long lastingKeys() {
        return lastingKeys.sum();
    }

    boolean needsModules() {
        return needsModules;
    }

    /** Returns one sentence for each kind of value that the servers cannot hold. */
    List<String> obstacles() {
        return obstacles.entrySet().stream()
                .map(each -> "The servers cannot hold " + each.getValue() + ": " + each.getKey() + ".")
                .toList();
    }

    /** Returns one sentence for each kind of state that is dropped when values are converted for the servers. */
    List<String> losses() {
        return losses.entrySet().stream()
                .map(each -> "Warning: the servers cannot keep " + each.getKey() + " for " + each.getValue() + ".")
                .toList();
    }
}
