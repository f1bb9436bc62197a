package io.slotkeeper.agent.gate;

import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Relays one connection from a source node to the local node. The source deletes a key as soon as it receives OK, so OK
 * is delayed until a replica of the local node has the key too. Losing the local node then loses no key.
 *
 * <p>If the node already has the key ({@code BUSYKEY}), the reply to the source depends on the existing value:
 *
 * <pre>
 * existing value                                              reply
 * equals the incoming value                                   STALE_COPY: the source's value wins
 * was imported last, and was never acknowledged               STALE_COPY
 * or is unchanged since
 * was imported last, and a client has certainly changed it    OK: the source's key is a leftover from its failover
 * or the source sends the imported value again
 * anything else                                               BUSYKEY: the operator decides
 * </pre>
 *
 * <p>The gate deletes nothing, because it cannot know whether the source still has the key or abandoned the call long
 * ago. A connection that its source has abandoned is closed; see {@link SlotSenders}. A {@code RESTORE} without a value
 * is a fence: it is answered once the node has executed everything that other connections have delivered.
 */
final class ImportSession {
    private static final Logger LOG = LoggerFactory.getLogger(ImportSession.class);
    private static final long WAIT_MILLIS = 200;
    /** The lowest replication throughput that the {@code WAIT} timeout allows for. */
    private static final long BYTES_PER_MILLI = 10_000;

    private static final String OK = "+OK";
    private static final String STALE = "-" + ImportGate.STALE_COPY;

    /** Matches a {@code WAIT} reply of at least one replica. A demoted node replies with an error. */
    private static final Pattern CONFIRMED = Pattern.compile(":[1-9]\\d*");

    /** Placeholders for {@code WAIT} in the queue of sent commands. */
    private static final RestoreCommand WAITED_FOR =
            new RestoreCommand("WAIT", Buffer.buffer(), false, Fingerprint.NONE);

    private static final RestoreCommand NOBODY_WAITED_FOR =
            new RestoreCommand("WAIT", Buffer.buffer("0"), false, Fingerprint.NONE);

    private final NetSocket source;
    private final NetSocket node;
    private final NodeCommands commands;
    private final KnownCopies copies;
    private final Predicate<Buffer> current;
    private final Supplier<Future<?>> allDrained;
    private final Promise<Void> end = Promise.promise();
    /** Completes when the node has answered all commands, or the connection to the node is closed. */
    private Promise<Void> idle = Promise.promise();
    /** Commands that the node has not answered yet. */
    private final Deque<RestoreCommand> sent = new ArrayDeque<>();
    /** Replies that have not been sent to the source yet, in order. */
    private final Deque<Answer> held = new ArrayDeque<>();

    private final RestoreScanner scanner = new RestoreScanner(this::passedOn);
    private final StringBuilder line = new StringBuilder();
    /** The bytes of keys and values relayed since the last {@code WAIT}; -1 if there are none. */
    private long unconfirmed = -1;
    /** Whether the connection is closed, invalid or superseded by a newer one. Its keys will not be sent again. */
    private boolean abandoned;

    private static final class Answer {
        private final RestoreCommand command;
        private String text;
        /** Whether the key may not have reached a replica yet. */
        private boolean uncertain;

        Answer(RestoreCommand command, String text) {
            this.command = command;
            this.text = text;
        }

        boolean isReady() {
            return text != null && !uncertain;
        }
    }

    /**
     * Creates a session.
     *
     * @param current tests that no newer connection has delivered keys of a key's slot
     * @param allDrained completes when all sessions are {@linkplain #drained drained}
     */
    ImportSession(
            NetSocket source,
            NetSocket node,
            NodeCommands commands,
            KnownCopies copies,
            Predicate<Buffer> current,
            Supplier<Future<?>> allDrained) {
        this.source = source;
        this.node = node;
        this.commands = commands;
        this.copies = copies;
        this.current = current;
        this.allDrained = allDrained;
    }

    /** Completes when the node has executed all relayed commands. */
    Future<Void> drained() {
        return sent.isEmpty() ? Future.succeededFuture() : idle.future();
    }

    /** Starts relaying. Returns a future that completes when the connection to the node is no longer needed. */
    Future<Void> start() {
        source.handler(chunk -> {
            int delivered = sent.size();
            try {
                scanner.scan(chunk);
            } catch (IllegalArgumentException e) {
                LOG.warn("Unexpected command from {} on the migration port: {}", source.remoteAddress(), e.getMessage());
                abandoned = true;
            }
            if (abandoned) {
                // Drop this chunk instead of relaying it.
                while (sent.size() > delivered) {
                    sent.removeLast();
                }
                source.close();
                return;
            }
            if (unconfirmed >= 0 && scanner.isBetweenCommands()) {
                chunk = chunk.copy().appendBytes(confirmation());
            }
            node.write(chunk);
            if (node.writeQueueFull()) {
                source.pause();
                node.drainHandler(drained -> source.resume());
            }
        });
        node.handler(this::replied);
        source.closeHandler(closed -> {
            abandoned = true;
            // The node may execute the commands that it has received even after a connection reset, and a fence must
            // wait for them.
            drained().onComplete(executed -> end.tryComplete());
        });
        node.closeHandler(closed -> {
            sent.clear();
            signalIdle();
            end.tryComplete();
            source.close();
        });
        source.exceptionHandler(e -> LOG.debug("The connection from a source node broke", e));
        node.exceptionHandler(e -> LOG.debug("The connection to the node broke", e));
        source.resume();
        return end.future();
    }

    private void signalIdle() {
        Promise<Void> waiting = idle;
        idle = Promise.promise();
        waiting.complete();
    }

    private void passedOn(RestoreCommand command) {
        sent.addLast(command);
        abandoned |= command.namesKey() && !current.test(command.key());
        if (command.isRestore() && !command.isFence()) {
            unconfirmed = Math.max(0, unconfirmed)
                    + command.key().length()
                    + command.print().length();
        }
    }

    /**
     * Returns the {@code WAIT} that directly follows the last command of a chunk, which saves a round trip to the node.
     * An extra {@code WAIT} in the middle of a batch, where a chunk happens to end, is harmless. While the node is
     * known to have no replicas, the {@code WAIT} returns immediately.
     */
    private byte[] confirmation() {
        boolean alone = copies.isAlone();
        String replicas = alone ? "0" : "1";
        String millis = Long.toString(WAIT_MILLIS + unconfirmed / BYTES_PER_MILLI);
        sent.addLast(alone ? NOBODY_WAITED_FOR : WAITED_FOR);
        unconfirmed = -1;
        return new RespWriter().command("WAIT", replicas, millis).toArray();
    }

    private void replied(Buffer chunk) {
        for (byte c : chunk.getBytes()) {
            if (c == '\n') {
                takeReply(line.toString().strip());
                line.setLength(0);
            } else {
                line.append((char) (c & 0xff));
            }
        }
        flush();
        if (sent.isEmpty()) {
            signalIdle();
        }
    }

    private void takeReply(String text) {
        RestoreCommand command = sent.pollFirst();
        if (command == null) {
            source.close();
        } else if (command.equals(WAITED_FOR) && !CONFIRMED.matcher(text).matches()) {
            unheard();
        } else if (command.equals(WAITED_FOR) || command.equals(NOBODY_WAITED_FOR)) {
            held.forEach(answer -> answer.uncertain = false);
        } else {
            held.addLast(answer(command, text));
        }
    }

    private Answer answer(RestoreCommand command, String text) {
        Answer answer = new Answer(command, text);
        if (command.isFence()) {
            answer.text = null;
            allDrained.get().onComplete(executed -> {
                answer.text = text;
                flush();
            });
        } else if (command.isRestore() && text.equals(OK)) {
            if (command.namesKey()) {
                copies.cameIn(command.key(), command.print());
            }
            answer.uncertain = true;
        } else if (command.isRestore() && text.startsWith("-BUSYKEY")) {
            answer.text = null;
            judge(command, text).onComplete(judged -> {
                answer.text = judged.succeeded() ? judged.result() : text;
                flush();
            });
        }
        return answer;
    }

    /**
     * Handles keys that no replica acknowledged in time. That is acceptable only if the node has no replica at all, not
     * even one in a full sync.
     */
    private void unheard() {
        List<Answer> asked = held.stream().filter(answer -> answer.uncertain).toList();
        commands.run(NodeRequests.INFO_REPLICATION)
                .map(info -> InfoReply.parse(info.text()))
                .map(info -> info.isPrimary() && !info.hasReplicas())
                .onSuccess(copies::alone)
                .otherwise(false)
                .onSuccess(alone -> {
                    // Skip the keys that a later WAIT has confirmed in the meantime.
                    asked.stream().filter(answer -> answer.uncertain).forEach(answer -> {
                        answer.uncertain = false;
                        answer.text = alone ? answer.text : "-TRYAGAIN no replica has received the key in time";
                    });
                    flush();
                });
    }

    private void flush() {
        StringBuilder all = new StringBuilder();
        while (!held.isEmpty() && held.peekFirst().isReady()) {
            Answer answer = held.pollFirst();
            if (!abandoned && answer.command.namesKey() && answer.text.equals(OK)) {
                copies.acknowledged(answer.command.key());
            }
            all.append(answer.text).append("\r\n");
        }
        if (all.length() > 0) {
            source.write(Buffer.buffer(all.toString(), StandardCharsets.ISO_8859_1.name()));
        }
    }

    /** Decides the reply when the node already has the key. */
    private Future<String> judge(RestoreCommand command, String busy) {
        if (command.nameless()) {
            return Future.succeededFuture(busy);
        }
        Optional<KnownCopies.Copy> known = copies.known(command.key());
        // The value of an unacknowledged copy is irrelevant, and may be larger than the agent's memory.
        if (known.filter(copy -> !copy.acknowledged()).isPresent()) {
            return Future.succeededFuture(STALE);
        }
        return ask("DUMP", command.key()).map(reply -> {
            if (abandoned || !current.test(command.key())) {
                return "-TRYAGAIN the key was sent again meanwhile";
            }
            if (reply.isAbsent()) {
                return reply.isError() ? busy : "-TRYAGAIN the other copy has gone meanwhile";
            }
            return compare(command, Fingerprint.of(reply.bytes()), known.map(KnownCopies.Copy::print), busy);
        });
    }

    private static String compare(RestoreCommand command, Fingerprint here, Optional<Fingerprint> cameIn, String busy) {
        if (here.sameValue(command.print()) || cameIn.filter(here::sameValue).isPresent()) {
            return STALE;
        }
        boolean leftover = cameIn.filter(
                        came -> here.otherValue(came) || command.print().sameValue(came))
                .isPresent();
        return leftover ? OK : busy;
    }

    private Future<NodeReply> ask(String command, Buffer key) {
        return commands.run(List.of(Request.of("ASKING"), Request.of(command).arg(key)))
                .map(replies -> replies.get(1));
    }
}
