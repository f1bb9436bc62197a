package io.slotkeeper.blackbox.differential;

import java.util.Collection;
import java.util.Set;

/**
 * The keys that the actions of an incident have written.
 *
 * @param stored keys that the shard must have
 * @param deleted keys that must stay deleted
 * @param detached keys of a diverged replica, which some server must still have
 */
record Ledger(Set<String> stored, Set<String> deleted, Set<String> detached) {
    /**
     * Counts the keys that are missing, or are back after their deletion.
     *
     * @param candidates the keys of the serving primary, or if there is none, of each server that could become it
     * @param all the keys of each server
     */
    long lostKeys(Collection<Set<String>> candidates, Collection<Set<String>> all) {
        return stored.stream().filter(key -> isMissing(key, candidates)).count()
                + deleted.stream()
                        .filter(key -> candidates.stream().allMatch(keys -> keys.contains(key)))
                        .count()
                + detached.stream().filter(key -> isMissing(key, all)).count();
    }

    static boolean isMissing(String key, Collection<Set<String>> servers) {
        return servers.stream().noneMatch(keys -> keys.contains(key));
    }
}
