package io.slotkeeper.transfer.backup;

import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.ShardMap;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Compares search indexes by name. Their definitions are not keys, and no command exports them. */
public final class SearchIndexes {
    private static final String LIST = "FT._LIST";

    /** Runs a command on a server. */
    public interface Server<E extends Exception> {
        ServerReply ask(String... words) throws IOException, E;
    }

    private SearchIndexes() {}

    /** Returns the names of a server's indexes; none if it refuses to list them. */
    public static <E extends Exception> List<String> of(Server<E> server) throws IOException, E {
        // An unknown command would show in the server's error statistics.
        if (server.ask("COMMAND", "INFO", LIST).elements().stream().anyMatch(ServerReply::isNil)) {
            return List.of();
        }
        return server.ask(LIST).elements().stream()
                .map(ServerReply::text)
                .sorted()
                .toList();
    }

    /** Returns a sentence about those of the indexes that a primary of the target lacks; empty if all have them. */
    public static Optional<String> missingFrom(RestoreTarget target, Collection<String> wanted) throws IOException {
        Set<String> missing = new TreeSet<>();
        for (ShardMap.Shard shard : wanted.isEmpty() ? List.<ShardMap.Shard>of() : target.shards()) {
            List<String> present = target.onPrimary(shard, link -> of(link::ask));
            wanted.stream().filter(name -> !present.contains(name)).forEach(missing::add);
        }
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "These search indexes cannot be copied, so create them on every primary with FT.CREATE first: "
                                + String.join(", ", missing) + ".");
    }
}
