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
 * Names keys that a module changes besides those of the command that its node replicates: RedisTimeSeries compacts into other series, and
 * tells its replicas of the first one only, since they do the same. So with scripts, where Redis 6.2 is set to replicate them in place of
 * their writes. The server names every changed key to whoever tracks all of them. All on the agent's event loop.
 */
final class SideChanges {
    private static final String NAME = "slotkeeper-side-changes";
    private static final Pattern MODULE = Pattern.compile("module:name=([^,]+),");
    /** They come with Redis 8 and with Valkey 9.1, and replicate what they do. */
    private static final Set<String> HARMLESS = Set.of("vectorset", "lua");

    private final NetSocket node;
    private final Consumer<byte[]> changed;
    private final Deque<Promise<Void>> questions = new ArrayDeque<>();
    private final ReplyWords answers = new ReplyWords(this::begun, this::told);
    /** The first word of a push says what it is. */
    private boolean atKind;

    private SideChanges(NetSocket node, Consumer<byte[]> changed) {
        this.node = node;
        this.changed = changed;
    }

    /** Whether a node has modules that may do so, or replicates scripts. Not by {@code MODULE LIST}, which is often forbidden. */
    static Future<Boolean> arePossible(NodeCommands node) {
        return node.run(List.of(NodeRequests.of("INFO", "modules"), NodeRequests.configGet("lua-replicate-commands")))
                .map(replies -> mayChangeOthers(replies.get(0))
                        || replies.get(1).fields().containsValue("no"));
    }

    private static boolean mayChangeOthers(NodeReply modules) {
        return MODULE.matcher(modules.text()).results().anyMatch(module -> !HARMLESS.contains(module.group(1)));
    }

    /**
     * Begins to listen.
     *
     * @param node a connection of its own
     * @param changed gets every key that changes from now on, of whatever slot
     * @param failed hears why there will be no more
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
        String why = "the connection that tells of changed keys broke";
        while (!questions.isEmpty()) {
            questions.remove().tryFail(why);
        }
        failed.accept(why);
    }

    /** Done when every change before this moment has been told. Asked now and then, it keeps the connection open. */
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
            case '-' -> questions.remove().fail(SourceProblem.of("tell of changed keys", line.text()));
            default -> {
                // A list of keys begins, or all were deleted: the replication stream says so too.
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
