package io.slotkeeper.transfer.backup;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.core.safety.HistoryMarker;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.ShardMap;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Loads the function libraries of a backup into every shard.
 *
 * @param listener receives warnings
 */
public record LibraryLoader(RestoreTarget target, Consumer<String> listener) {
    private static final Pattern NAME = Pattern.compile("name=[\"']?(\\w+)", Pattern.CASE_INSENSITIVE);

    /** Maps each byte to one character, because library code need not be UTF-8. */
    private static final Charset RAW = StandardCharsets.ISO_8859_1;

    /**
     * Returns the libraries by the names in their first lines. The library in which Slotkeeper records the replication
     * history is left out, because it does not describe the restored data.
     */
    public static Map<String, String> byName(List<byte[]> libraries) {
        Map<String, String> byName = new TreeMap<>();
        for (byte[] library : libraries) {
            String code = new String(library, RAW);
            byName.put(name(code), code);
        }
        byName.remove(HistoryMarker.LIBRARY);
        return byName;
    }

    /** Loads the libraries into all shards, and reports those that are refused to the listener. */
    public void load(List<byte[]> libraries, boolean replace) throws IOException {
        load(libraries, replace, target.shards()).forEach(listener);
    }

    /** Loads the libraries into these shards, and returns one sentence for each library that was refused. */
    List<String> load(List<byte[]> libraries, boolean replace, List<ShardMap.Shard> shards) throws IOException {
        Map<String, String> refused = new TreeMap<>();
        Set<String> kept = new TreeSet<>();
        Set<String> shared = replace && !libraries.isEmpty() ? sharedLibraries() : Set.of();
        for (Map.Entry<String, String> library : byName(libraries).entrySet()) {
            String name = library.getKey();
            for (ShardMap.Shard shard : shards) {
                ServerReply reply = replace && !shared.contains(name)
                        ? runOnPrimary(shard, "FUNCTION", "LOAD", "REPLACE", library.getValue())
                        : runOnPrimary(shard, "FUNCTION", "LOAD", library.getValue());
                if (reply.isError() && reply.text().contains("Library '" + name + "' already exists")) {
                    kept.add(name);
                } else if (reply.isError()) {
                    refused.putIfAbsent(
                            name,
                            (target.data().isGroup() ? "Group " : "Shard ") + shard.id()
                                    + " refused the function library '" + name + "': " + reply.text() + ".");
                }
            }
        }
        if (!kept.isEmpty()) {
            listener.accept("These function libraries already exist and are kept: " + String.join(", ", kept) + ".");
        }
        return List.copyOf(refused.values());
    }

    /** Returns why one of these shards cannot load libraries at all, or empty if all of them can. */
    Optional<String> obstacle(List<ShardMap.Shard> shards) throws IOException {
        for (ShardMap.Shard shard : shards) {
            // A server that supports the command rejects the empty code, and loads nothing.
            ServerReply reply = runOnPrimary(shard, "FUNCTION", "LOAD", "");
            if (reply.errorCode().equals("NOPERM") || reply.text().contains("unknown command")) {
                return Optional.of(
                        "The backup has functions, but " + target.data().describe(shard)
                                + " refuses FUNCTION LOAD, which needs Redis 7 and the ACL permission +function.");
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the managed libraries that the target shares with other groups. They are never replaced or deleted on a
     * server, because the leader may apply such a change to all groups ({@code --foreign-change adopt}).
     */
    private Set<String> sharedLibraries() throws IOException {
        if (target.data().otherGroups().isEmpty()) {
            return Set.of();
        }
        return target.withRetries(() -> {
            try {
                return SavedDeclarations.parse(SavedDeclarations.query(target.data()))
                        .functions()
                        .keySet();
            } catch (CommandFailure e) {
                throw new IOException("the managed functions cannot be listed (" + e.getMessage() + ")", e);
            }
        });
    }

    /** Removes libraries by their names. */
    public void delete(List<String> names) throws IOException {
        Set<String> shared = names.isEmpty() ? Set.of() : sharedLibraries();
        for (ShardMap.Shard shard : target.shards()) {
            for (String name :
                    names.stream().filter(each -> !shared.contains(each)).toList()) {
                // Ignore the reply: the library may already be deleted.
                runOnPrimary(shard, "FUNCTION", "DELETE", name);
            }
        }
    }

    /**
     * Runs a command on a shard's primary. Transient errors, such as those of a fenced primary, are retried instead of
     * returned.
     */
    private ServerReply runOnPrimary(ShardMap.Shard shard, String... words) throws IOException {
        return target.onPrimary(shard, link -> {
            link.send(Stream.of(words).map(word -> word.getBytes(RAW)).toArray(byte[][]::new));
            ServerReply reply = link.read();
            return RestoreFailure.isPermanent(reply) ? reply : link.requireSuccess(words[0], reply);
        });
    }

    private static String name(String code) {
        Matcher name = NAME.matcher(code.lines().findFirst().orElse(""));
        return name.find() ? name.group(1) : "";
    }
}
