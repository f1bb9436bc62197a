package io.slotkeeper.client;

import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Takes a made-up failover in before a real one comes. That is the first change which most applications ever see, and the first run of this code costs
 * tens of milliseconds in which the JVM links it. Stateless.
 */
final class FrameRehearsal {

    /** After so many the JVM has compiled what is done for each field. */
    private static final int ROUNDS = 30;

    private static final String CHANGE = """
            {"type":"change","version":2,"cause":"PRIMARY_CRASHED","shards":[{"id":"s1","epoch":2,"slots":[[0,99]],"state":"active",
            "primary":{"id":"1","host":"a","port":1,"zone":"a"},"replicas":[{"id":"2","host":"b","port":1,"zone":"b"}]}],"removedShards":[]}""";

    private FrameRehearsal() {}

    /** Returns whether the map came out as the frames say, as it does unless the code is broken. */
    static boolean play() {
        SlotMap map = SlotMap.empty();
        for (int round = 0; round < ROUNDS; round++) {
            SlotFrame frame = change();
            map = map.with(frame.version(), frame.shards(), frame.removedShards());
        }
        return map.shardOf(0).filter(change().shards().get(0)::servesAs).isPresent();
    }

    private static SlotFrame change() {
        try {
            return FrameReader.read(CHANGE, false);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
