package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.copy.MigrationSockets.Connection;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.protocol.CommandRefusal;
import io.slotkeeper.core.safety.HistoryMarker;
import io.vertx.core.Future;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Copies the function libraries that clients have loaded from the source of a migration to its target. Libraries belong
 * to no slot, so migrating slots does not transfer them. A new shard has no libraries, but clients must be able to call
 * their functions there.
 *
 * <p>Libraries that the target already has stay unchanged. The library in which Slotkeeper records the source's
 * replication history is not copied, because it does not describe the target's data.
 */
final class FunctionLibraries {
    private static final String CODE_FIELD = "library_code";
    private static final Pattern ALREADY_EXISTS = Pattern.compile("ERR Library '\\w+' already exists");

    private FunctionLibraries() {}

    /**
     * Copies the libraries over a connection that is already logged in. Each library is loaded separately, because the
     * target refuses those that it already has. Any other error fails the future.
     */
    static Future<Void> copyToTarget(NodeCommands node, Connection target) {
        return node.run(RedisRequest.of("FUNCTION", "LIST", "WITHCODE")).compose(libraries -> {
            if (CommandRefusal.isIn(libraries.error())) {
                return requireNoLibraries(node, libraries);
            }
            List<RedisRequest> loads = libraries.elements().stream()
                    .filter(library ->
                            !HistoryMarker.LIBRARY.equals(library.fields().get("library_name")))
                    .flatMap(FunctionLibraries::load)
                    .toList();
            return loads.isEmpty()
                    ? Future.succeededFuture()
                    : target.serving()
                            .run(loads)
                            .map(replies -> replies.stream()
                                    .filter(reply -> !ALREADY_EXISTS
                                            .matcher(reply.error())
                                            .matches())
                                    .toList())
                            .compose(replies -> NodeReply.requireAccepted(replies, MigrationErrors::ofLibrary))
                            .mapEmpty();
        });
    }

    private static Future<Void> requireNoLibraries(NodeCommands node, NodeReply refusal) {
        return node.run(RedisRequest.INFO_MEMORY)
                .compose(memory -> memory.info().number("number_of_libraries", 0) == 0
                        ? Future.succeededFuture()
                        : Future.failedFuture(MigrationErrors.ofSource("list its functions", refusal.error())));
    }

    /** Returns {@code FUNCTION LOAD} for one entry of {@code FUNCTION LIST}. The code need not be valid UTF-8. */
    private static Stream<RedisRequest> load(NodeReply library) {
        return library
                .field(CODE_FIELD)
                .map(code -> RedisRequest.of("FUNCTION", "LOAD").arg(code.bytes()))
                .stream();
    }
}
