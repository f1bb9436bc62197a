package io.slotkeeper.transfer.importer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** A key of the source, with its database. Callers must not modify the name. */
final class SourceKey {
    private final int database;
    private final byte[] name;

    SourceKey(int database, byte[] name) {
        this.database = database;
        this.name = name;
    }

    /** Splits keys into lists of at most this size, each with keys of one database. */
    static List<List<SourceKey>> pages(List<SourceKey> keys, int size) {
        List<List<SourceKey>> pages = new ArrayList<>();
        for (List<SourceKey> group : keys.stream()
                .collect(Collectors.groupingBy(SourceKey::database))
                .values()) {
            for (int from = 0; from < group.size(); from += size) {
                pages.add(group.subList(from, Math.min(group.size(), from + size)));
            }
        }
        return pages;
    }

    int database() {
        return database;
    }

    byte[] name() {
        return name;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SourceKey key && key.database == database && Arrays.equals(key.name, name);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(name) + database;
    }
}
