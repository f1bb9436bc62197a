package io.slotkeeper.client;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;

/**
 * Warms up the JVM by processing a simulated failover. A failover is the first change that most applications ever see,
 * and the first execution of this code spends tens of milliseconds on class loading and linking.
 */
final class FrameWarmUp {

    /** Enough rounds for the JIT to compile the code that runs for each field. */
    private static final int ROUNDS = 30;

    private static final String FAILING_OVER = change("failing-over", 1, 2);
    private static final String FAILED_OVER = change("active", 2, 1);

    private FrameWarmUp() {}

    /**
     * Runs the warm-up. Returns whether the resulting maps were correct, which is always the case unless this library
     * has a bug.
     */
    static boolean run() {
        SlotMap map = SlotMap.empty();
        boolean correct = true;
        for (int round = 0; round < ROUNDS; round++) {
            SlotMap before = applyChange(map, FAILING_OVER);
            map = applyChange(before, FAILED_OVER);
            correct &= map.primariesLostSince(before).size() == 1
                    && map.shardOf(0).filter(before.shards().get(0)::servesAs).isEmpty();
        }
        return correct;
    }

    private static SlotMap applyChange(SlotMap map, String change) {
        try {
            SlotFrame frame = FrameReader.read(change, false);
            return map.with(frame.version(), frame.shards(), frame.removedShards());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String change(String state, int primary, int replica) {
        return String.format(Locale.ROOT, """
                {"type":"change","version":2,"cause":"PRIMARY_CRASHED","shards":[{"id":"s1","epoch":2,"slots":[[0,99]],"state":"%s",
                "primary":{"id":"%2$d","host":"a","port":%2$d,"zone":"a"},"replicas":[{"id":"%3$d","host":"b","port":%3$d,"zone":"b"}]}],
                "removedShards":[]}""", state, primary, replica);
    }
}
