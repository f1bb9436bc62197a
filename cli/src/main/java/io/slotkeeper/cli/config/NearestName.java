package io.slotkeeper.cli.config;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/** Suggests the intended name for a misspelled one. */
public final class NearestName {
    private NearestName() {}

    /** Returns the known name with the smallest edit distance, or empty if none is close. */
    public static Optional<String> to(String given, Collection<String> known) {
        int limit = Math.max(2, given.length() / 3);
        return known.stream()
                .filter(name -> editDistance(given, name) <= limit)
                .min(Comparator.comparingInt((String name) -> editDistance(given, name))
                        .thenComparing(name -> name));
    }

    /** Returns the Levenshtein distance: the number of single-character insertions, deletions and replacements. */
    static int editDistance(String from, String to) {
        int[] row = new int[to.length() + 1];
        for (int j = 0; j < row.length; j++) {
            row[j] = j;
        }
        for (int i = 1; i <= from.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j < row.length; j++) {
                int replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[to.length()];
    }
}
