package io.slotkeeper.local;

import io.slotkeeper.core.slot.KeySlot;

/** Provides a short hash tag for every slot, so that a key can be placed in a chosen slot. */
public final class HashTags {
    private static final String[] TAGS = computeTags();

    private HashTags() {}

    /**
     * Returns a hash tag for a slot: the key {@code "{" + tag + "}anything"} hashes to that slot.
     *
     * @param slot 0–16383
     */
    public static String forSlot(int slot) {
        return TAGS[slot];
    }

    private static String[] computeTags() {
        String[] tags = new String[KeySlot.SLOTS];
        int missing = tags.length;
        for (int i = 0; missing > 0; i++) {
            String tag = Integer.toString(i, Character.MAX_RADIX);
            int slot = KeySlot.of(tag);
            if (tags[slot] == null) {
                tags[slot] = tag;
                missing--;
            }
        }
        return tags;
    }
}
