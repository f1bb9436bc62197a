package io.slotkeeper.client;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;

/**
 * Takes a made-up failover in before a real one comes. That is the first change which most applications ever see, and the first run of this code costs
 * tens of milliseconds in which the JVM links it. Stateless.
 */
final class FrameRehearsal {

    /** After so many the JVM has compiled what is done for each field. */
    private static final int ROUNDS = 30;

    private static final String FAILING_OVER = change("failing-over", 1, 2);
    private static final String FAILED_OVER = change("active", 2, 1);

    private FrameRehearsal() {}

    /** Returns whether the map came out as the frames say, as it does unless the code is broken. */
    static boolean play() {
        SlotMap map = SlotMap.empty();
        boolean noticed = true;
        for (int round = 0; round < ROUNDS; round++) {
            SlotMap before = after(map, FAILING_OVER);
            map = after(before, FAILED_OVER);
            noticed &= map.primariesLostSince(before).size() == 1
                    && map.shardOf(0).filter(before.shards().get(0)::servesAs).isEmpty();
        }
        return noticed;
    }

    private static SlotMap after(SlotMap map, String change) {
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
