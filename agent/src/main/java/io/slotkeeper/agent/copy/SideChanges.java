package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.Credentials;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.resp.RespParser;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.net.NetSocket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Tracks key changes that the replication stream does not name. A module may change keys other than those in the
 * replicated command. For example, RedisTimeSeries compacts a series into other series but replicates only the original
 * write, because the replicas compact too. The same applies to scripts if Redis 6.2 is configured to replicate scripts
 * instead of their writes.
 *
 * <p>{@code CLIENT TRACKING ON BCAST} makes the server report every changed key. Runs on the agent's event loop.
 */
final class SideChanges {
    private static final String NAME = "slotkeeper-side-changes";
    private static final Pattern MODULE = Pattern.compile("module:name=([^,]+),");
    /** Modules that are bundled with Redis 8 and Valkey 9.1, and that replicate all their changes. */
    private static final Set<String> HARMLESS = Set.of("vectorset", "lua");

    private final NetSocket node;
    private final Consumer<byte[]> changed;
    private final Deque<Promise<Void>> questions = new ArrayDeque<>();
    private final ReplyWords answers = new ReplyWords(this::begun, this::told);
    /** Whether the next bulk string is the first of a push message. That string is the message type, not a key. */
    private boolean atKind;

    private SideChanges(NetSocket node, Consumer<byte[]> changed) {
        this.node = node;
        this.changed = changed;
    }

    /**
     * Returns whether the node has modules that may change other keys, or replicates whole scripts. It uses {@code INFO
     * modules}, because {@code MODULE LIST} is often denied.
     */
    static Future<Boolean> arePossible(NodeCommands node) {
        return node.run(List.of(NodeRequests.of("INFO", "modules"), NodeRequests.configGet("lua-replicate-commands")))
                .map(replies -> mayChangeOthers(replies.get(0))
                        || replies.get(1).fields().containsValue("no"));
    }

    private static boolean mayChangeOthers(NodeReply modules) {
        return MODULE.matcher(modules.text()).results().anyMatch(module -> !HARMLESS.contains(module.group(1)));
    }

    /**
     * Starts tracking.
     *
     * @param node a dedicated connection
     * @param changed receives every key that changes from now on, in any slot
     * @param failed receives the reason when tracking ends
     */
    static Future<SideChanges> begin(
            NetSocket node, Optional<Credentials> credentials, Consumer<byte[]> changed, Consumer<String> failed) {
        SideChanges changes = new SideChanges(node, changed);
        return Dialogue.atSource(node, credentials, "CLIENT", "SETNAME", NAME)
                .compose(in -> Dialogue.tell(node, new RespWriter().command("HELLO", "3")))
                .compose(in -> {
                    node.handler(changes.answers::read);
                    node.closeHandler(end -> changes.ended(failed));
                    return changes.ask("CLIENT", "TRACKING", "ON", "BCAST");
                })
                .map(changes);
    }

    private void ended(Consumer<String> failed) {
        String why = "the connection that tracks changed keys on the source was closed";
        while (!questions.isEmpty()) {
            questions.remove().tryFail(why);
        }
        failed.accept(why);
    }

    /**
     * Completes when all earlier changes have been reported. Calling it periodically also keeps the connection alive.
     */
    Future<Void> settled() {
        return ask("PING");
    }

    private Future<Void> ask(String... command) {
        Promise<Void> answered = Promise.promise();
        questions.add(answered);
        node.write(Dialogue.bufferOf(new RespWriter().command(command)));
        return answered.future();
    }

    private void begun(RespParser line) {
        switch (line.kind()) {
            case '>' -> atKind = true;
            case '+' -> questions.remove().complete();
            case '-' -> questions.remove().fail(SourceProblem.of("track changed keys (CLIENT TRACKING)", line.text()));
            default -> {
                // This line starts a list of keys, or announces a flush. The replication stream also shows a flush.
            }
        }
    }

    private void told(byte[] word) {
        if (!atKind) {
            changed.accept(word);
        }
        atKind = false;
    }
}
