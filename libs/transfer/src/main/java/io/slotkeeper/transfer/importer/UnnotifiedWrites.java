package io.slotkeeper.transfer.importer;

import io.slotkeeper.resp.ServerReply;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Detects commands that change keys without a keyspace notification. Only {@code INFO commandstats} shows that such a
 * command has run. Used by one thread.
 */
final class UnnotifiedWrites {
    private final Pattern counts;
    private Optional<Map<String, String>> calls = Optional.empty();

    private UnnotifiedWrites(String names) {
        this.counts = Pattern.compile("cmdstat_(" + names + "):calls=([1-9][0-9]*)", Pattern.CASE_INSENSITIVE);
    }

    static UnnotifiedWrites ofDatabases() {
        return new UnnotifiedWrites("flushall|flushdb|swapdb");
    }

    /** Watches the write commands of the modules that come with Redis 8: vector sets, and the probabilistic types. */
    static UnnotifiedWrites ofModules() {
        return new UnnotifiedWrites(
                "vadd|vrem|vsetattr|(?:bf|cf|cms|topk|tdigest)\\."
                        + "(?:add|addnx|create|del|incrby|initbydim|initbyprob|insert|insertnx|loadchunk|madd|merge|reserve|reset)");
    }

    /** Records the server's call counts, and returns whether they have changed since the last call. */
    boolean update(ServerReply commandStats) {
        Map<String, String> current = counts.matcher(commandStats.text())
                .results()
                .collect(Collectors.toMap(count -> count.group(1), count -> count.group(2), String::concat));
        boolean changed = calls.filter(before -> !before.equals(current)).isPresent();
        calls = Optional.of(current);
        return changed;
    }
}
