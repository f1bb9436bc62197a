package io.slotkeeper.core.slot;

/** Computes the {@link KeySlot} of one key that arrives in parts, in constant memory. Not thread-safe. */
public final class StreamingKeySlot {
    private enum Position {
        BEFORE_TAG,
        IN_TAG,
        AFTER_TAG
    }

    private Position position = Position.BEFORE_TAG;
    private int keyCrc;
    private int tagCrc;
    private boolean tagEmpty = true;

    /** Appends {@code count} bytes to the key. */
    public void update(byte[] bytes, int from, int count) {
        int to = from + count;
        keyCrc = KeySlot.crc16(keyCrc, bytes, from, to);
        int at = from;
        while (position == Position.BEFORE_TAG && at < to) {
            position = bytes[at++] == '{' ? Position.IN_TAG : position;
        }
        if (position == Position.IN_TAG) {
            int end = at;
            while (end < to && bytes[end] != '}') {
                end++;
            }
            tagCrc = KeySlot.crc16(tagCrc, bytes, at, end);
            tagEmpty &= end == at;
            position = end < to ? Position.AFTER_TAG : position;
        }
    }

    /** Returns the slot of all bytes so far, from 0 to 16383. */
    public int slot() {
        return (position == Position.AFTER_TAG && !tagEmpty ? tagCrc : keyCrc) & (KeySlot.SLOTS - 1);
    }
}
