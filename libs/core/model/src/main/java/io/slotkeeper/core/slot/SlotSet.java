package io.slotkeeper.core.slot;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** An immutable, thread-safe set of slots. */
public final class SlotSet {
    private static final int MAX_LISTED_RANGES = 8;
    private static final SlotSet EMPTY = new SlotSet(new BitSet());
    private static final SlotSet ALL = of(new SlotRange(0, KeySlot.SLOTS - 1));

    private final BitSet bits;

    /** The lowest slot, or -1. */
    private final int first;

    /** Whether the set is a single range. Most are, and two such sets can be compared without reading their bits. */
    private final boolean isRange;

    private SlotSet(BitSet bits) {
        this.bits = bits;
        this.first = bits.nextSetBit(0);
        this.isRange = first >= 0 && bits.nextClearBit(first) == bits.length();
    }

    public static SlotSet empty() {
        return EMPTY;
    }

    /** Returns the set of all 16384 slots. */
    public static SlotSet all() {
        return ALL;
    }

    public static SlotSet of(SlotRange... ranges) {
        return of(Arrays.asList(ranges));
    }

    /** Returns the union of the ranges, which may overlap. */
    public static SlotSet of(Collection<SlotRange> ranges) {
        BitSet bits = new BitSet();
        for (SlotRange range : ranges) {
            bits.set(range.first(), range.last() + 1);
        }
        return new SlotSet(bits);
    }

    /** Returns the set of the slots in a stream, which may contain duplicates. */
    public static SlotSet ofSlots(IntStream slots) {
        BitSet bits = new BitSet();
        slots.forEach(slot -> bits.set(SlotRange.checkSlot(slot)));
        return new SlotSet(bits);
    }

    /**
     * Parses the format of {@link #toString()}: ranges separated by commas or spaces. Blank text is the empty set.
     *
     * @throws IllegalArgumentException if the text is not a list of slot ranges
     */
    public static SlotSet parse(String text) {
        String trimmed = text.trim();
        return trimmed.isEmpty()
                ? EMPTY
                : of(Arrays.stream(trimmed.split("[,\\s]+"))
                        .map(SlotRange::parse)
                        .toList());
    }

    public boolean contains(int slot) {
        return bits.get(SlotRange.checkSlot(slot));
    }

    public boolean isEmpty() {
        return bits.isEmpty();
    }

    /** Returns the number of slots, 0 to 16384. */
    public int size() {
        return bits.cardinality();
    }

    /** Returns the lowest slot, or -1 if the set is empty. */
    public int first() {
        return first;
    }

    public boolean intersects(SlotSet other) {
        return first < other.bits.length() && other.first < bits.length() && bits.intersects(other.bits);
    }

    public boolean containsAll(SlotSet other) {
        if (equals(other)) {
            return true;
        }
        for (int start = other.first; start >= 0; ) {
            int end = other.bits.nextClearBit(start);
            if (bits.nextClearBit(start) < end) {
                return false;
            }
            start = other.bits.nextSetBit(end);
        }
        return true;
    }

    public SlotSet union(SlotSet other) {
        if (isEmpty() || other.isEmpty()) {
            return isEmpty() ? other : this;
        }
        BitSet result = (BitSet) bits.clone();
        result.or(other.bits);
        return new SlotSet(result);
    }

    public SlotSet minus(SlotSet other) {
        if (!intersects(other)) {
            return this;
        }
        BitSet result = (BitSet) bits.clone();
        result.andNot(other.bits);
        return new SlotSet(result);
    }

    public SlotSet intersect(SlotSet other) {
        BitSet result = (BitSet) bits.clone();
        result.and(other.bits);
        return new SlotSet(result);
    }

    /** Returns the slots in ascending order. */
    public IntStream stream() {
        return bits.stream();
    }

    /** Returns the shortest list of ranges that covers exactly this set, in ascending order. */
    public List<SlotRange> ranges() {
        List<SlotRange> ranges = new ArrayList<>();
        for (int start = first; start >= 0; ) {
            int end = bits.nextClearBit(start);
            ranges.add(new SlotRange(start, end - 1));
            start = bits.nextSetBit(end);
        }
        return ranges;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SlotSet that
                && first == that.first
                && ((isRange && that.isRange) ? bits.length() == that.bits.length() : bits.equals(that.bits));
    }

    @Override
    public int hashCode() {
        return bits.hashCode();
    }

    /** Returns the set for a message: like {@link #toString()}, but with only the first ranges of a scattered set. */
    public String abbreviated() {
        List<SlotRange> all = ranges();
        if (all.size() <= MAX_LISTED_RANGES) {
            return toString();
        }
        SlotSet listed = of(all.subList(0, MAX_LISTED_RANGES));
        return listed + " and " + (size() - listed.size()) + " more";
    }

    @Override
    public String toString() {
        return ranges().stream().map(SlotRange::toString).collect(Collectors.joining(","));
    }
}
