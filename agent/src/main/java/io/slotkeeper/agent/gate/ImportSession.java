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
 * One connection of a source, passed on to the node. The source deletes a key as soon as it hears OK, so OK is held back until
 * a replica of the node has received the key too: the loss of the node loses no key then.
 *
 * <pre>
 * the node already holds the key (BUSYKEY), and that copy is     answer to the source
 * the same, or the one that came in last, and was either never   STALE_COPY: the source's value counts
 * acknowledged or is unchanged since
 * the one that came in last, and either a client has changed     OK: the source's is a leftover of its failover
 * it for certain or the source sends the same again
 * anything else                                                  BUSYKEY: people decide
 * </pre>
 *
 * The gate deletes nothing: it cannot know whether the source still has the key, or has long given up the call. A connection that its
 * source has given up is ended, see {@link SlotSenders}. A {@code RESTORE} without a value is a fence: it is answered when the node has
 * executed what other connections have delivered.
 */
final class ImportSession {
    private static final Logger LOG = LoggerFactory.getLogger(ImportSession.class);
    private static final long WAIT_MILLIS = 200;
    /** A replica that takes in less than this is too slow to be waited for. */
    private static final long BYTES_PER_MILLI = 10_000;

    private static final String OK = "+OK";
    private static final String STALE = "-" + ImportGate.STALE_COPY;

    /** By one replica or more; a node that is demoted answers with an error. */
    private static final Pattern CONFIRMED = Pattern.compile(":[1-9]\\d*");

    /** Stand for {@code WAIT} among the commands that were sent. */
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
    /** Completes when the node has answered all commands, or the connection to it is closed. */
    private Promise<Void> idle = Promise.promise();
    /** Commands that the node has not answered yet. */
    private final Deque<RestoreCommand> sent = new ArrayDeque<>();
    /** Answers that are not given yet, in order. */
    private final Deque<Answer> held = new ArrayDeque<>();

    private final RestoreScanner scanner = new RestoreScanner(this::passedOn);
    private final StringBuilder line = new StringBuilder();
    /** Bytes of keys and values that were passed on since the last {@code WAIT}; -1 for none. */
    private long unconfirmed = -1;
    /** Nobody will send its keys again. */
    private boolean abandoned;

    private static final class Answer {
        private final RestoreCommand command;
        private String text;
        /** A replica may not have the key yet. */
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
     * @param current whether no newer connection has brought keys of a key's slot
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

    /** Completes when the node has executed all commands that were passed on. */
    Future<Void> drained() {
        return sent.isEmpty() ? Future.succeededFuture() : idle.future();
    }

    /** Returns a future that completes when the connection to the node is no longer needed. */
    Future<Void> start() {
        source.handler(chunk -> {
            int delivered = sent.size();
            try {
                scanner.scan(chunk);
            } catch (IllegalArgumentException e) {
                LOG.warn("{} sends what no migration sends: {}", source.remoteAddress(), e.getMessage());
                abandoned = true;
            }
            if (abandoned) {
                // This chunk is not passed on.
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
            // The node may execute what it has received even after a reset, and a fence has to wait for that.
            drained().onComplete(executed -> end.tryComplete());
        });
        node.closeHandler(closed -> {
            sent.clear();
            signalIdle();
            end.tryComplete();
            source.close();
        });
        source.exceptionHandler(e -> LOG.debug("The connection of a source broke", e));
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
     * Follows the last command of a chunk at once, so that no way to the node is lost; one more in the middle of a batch, when a
     * chunk happens to end there, does no harm. While the node is known to be alone the answer comes without a wait.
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

    /** No replica has confirmed the keys in time. That is in order when there is none, not even one that is just copying the node's data. */
    private void unheard() {
        List<Answer> asked = held.stream().filter(answer -> answer.uncertain).toList();
        commands.run(NodeRequests.INFO_REPLICATION)
                .map(info -> InfoReply.parse(info.text()))
                .map(info -> info.isPrimary() && !info.hasReplicas())
                .onSuccess(copies::alone)
                .otherwise(false)
                .onSuccess(alone -> {
                    // A later WAIT may have found a replica that has them.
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

    /** The node holds another copy of the key. */
    private Future<String> judge(RestoreCommand command, String busy) {
        if (command.nameless()) {
            return Future.succeededFuture(busy);
        }
        Optional<KnownCopies.Copy> known = copies.known(command.key());
        // The value of such a copy does not matter, and may be larger than the agent's memory.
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
