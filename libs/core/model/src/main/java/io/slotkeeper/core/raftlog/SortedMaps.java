package io.slotkeeper.core.raftlog;

import java.util.SortedMap;
import java.util.TreeMap;

/** Creates copies of sorted maps with one entry added, replaced or removed. */
final class SortedMaps {
    private SortedMaps() {}

    static <K, V> SortedMap<K, V> with(SortedMap<K, V> map, K key, V value) {
        SortedMap<K, V> next = new TreeMap<>(map);
        next.put(key, value);
        return next;
    }

    static <K, V> SortedMap<K, V> without(SortedMap<K, V> map, K key) {
        SortedMap<K, V> next = new TreeMap<>(map);
        next.remove(key);
        return next;
    }
}
