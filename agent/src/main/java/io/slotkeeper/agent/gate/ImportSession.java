package io.slotkeeper.agent.gate;

import io.slotkeeper.agent.gate.RestoreScanner.Fingerprint;
import io.slotkeeper.agent.gate.RestoreScanner.RestoreCommand;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.RedisRequest;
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
 * ago. A connection that its source has abandoned is closed; see {@link ImportGate#tryAdmit}. A {@code RESTORE} without a value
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
    private static final RestoreCommand WAIT_FOR_REPLICA =
            new RestoreCommand("WAIT", Buffer.buffer(), false, Fingerprint.NONE);

    private static final RestoreCommand WAIT_FOR_NONE =
            new RestoreCommand("WAIT", Buffer.buffer("0"), false, Fingerprint.NONE);

    private final NetSocket source;
    private final NetSocket node;
    private final NodeCommands commands;
    private final RecentImports recentImports;
    private final Predicate<Buffer> isNewestConnection;
    private final Supplier<Future<?>> allDrained;
    private final Promise<Void> end = Promise.promise();
    /** Completes when the node has answered all commands, or the connection to the node is closed. */
    private Promise<Void> idle = Promise.promise();
    /** Commands that the node has not answered yet. */
    private final Deque<RestoreCommand> sent = new ArrayDeque<>();
    /** Replies that have not been sent to the source yet, in order. */
    private final Deque<PendingReply> pendingReplies = new ArrayDeque<>();

    private final RestoreScanner scanner = new RestoreScanner(this::onRelayed);
    private final StringBuilder line = new StringBuilder();
    /** The bytes of keys and values relayed since the last {@code WAIT}; -1 if there are none. */
    private long unconfirmedBytes = -1;
    /** Whether the connection is closed, invalid or superseded by a newer one. Its keys will not be sent again. */
    private boolean abandoned;

    private static final class PendingReply {
        private final RestoreCommand command;
        private String text;
        /** Whether the key may not have reached a replica yet. */
        private boolean awaitsReplica;

        PendingReply(RestoreCommand command, String text) {
            this.command = command;
            this.text = text;
        }

        boolean isReady() {
            return text != null && !awaitsReplica;
        }
    }

    /**
     * Creates a session.
     *
     * @param isNewestConnection tests that no newer connection has delivered keys of a key's slot
     * @param allDrained completes when all sessions are {@linkplain #drained drained}
     */
    ImportSession(
            NetSocket source,
            NetSocket node,
            NodeCommands commands,
            RecentImports recentImports,
            Predicate<Buffer> isNewestConnection,
            Supplier<Future<?>> allDrained) {
        this.source = source;
        this.node = node;
        this.commands = commands;
        this.recentImports = recentImports;
        this.isNewestConnection = isNewestConnection;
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
                LOG.warn(
                        "Unexpected command from {} on the migration port: {}", source.remoteAddress(), e.getMessage());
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
            if (unconfirmedBytes >= 0 && scanner.isBetweenCommands()) {
                chunk = chunk.copy().appendBytes(waitCommand());
            }
            node.write(chunk);
            if (node.writeQueueFull()) {
                source.pause();
                node.drainHandler(drained -> source.resume());
            }
        });
        node.handler(this::onNodeData);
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

    private void onRelayed(RestoreCommand command) {
        sent.addLast(command);
        abandoned |= command.hasKnownKey() && !isNewestConnection.test(command.key());
        if (command.isRestore() && !command.isFence()) {
            unconfirmedBytes = Math.max(0, unconfirmedBytes)
                    + command.key().length()
                    + command.fingerprint().length();
        }
    }

    /**
     * Returns the {@code WAIT} that directly follows the last command of a chunk, which saves a round trip to the node.
     * An extra {@code WAIT} in the middle of a batch, where a chunk happens to end, is harmless. While the node is
     * known to have no replicas, the {@code WAIT} returns immediately.
     */
    private byte[] waitCommand() {
        boolean noReplicas = recentImports.hasNoReplicas();
        String replicas = noReplicas ? "0" : "1";
        String millis = Long.toString(WAIT_MILLIS + unconfirmedBytes / BYTES_PER_MILLI);
        sent.addLast(noReplicas ? WAIT_FOR_NONE : WAIT_FOR_REPLICA);
        unconfirmedBytes = -1;
        return new RespWriter().command("WAIT", replicas, millis).toArray();
    }

    private void onNodeData(Buffer chunk) {
        for (byte c : chunk.getBytes()) {
            if (c == '\n') {
                onReply(line.toString().strip());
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

    private void onReply(String text) {
        RestoreCommand command = sent.pollFirst();
        if (command == null) {
            source.close();
        } else if (command.equals(WAIT_FOR_REPLICA) && !CONFIRMED.matcher(text).matches()) {
            onWaitUnconfirmed();
        } else if (command.equals(WAIT_FOR_REPLICA) || command.equals(WAIT_FOR_NONE)) {
            pendingReplies.forEach(answer -> answer.awaitsReplica = false);
        } else {
            pendingReplies.addLast(answer(command, text));
        }
    }

    private PendingReply answer(RestoreCommand command, String text) {
        PendingReply answer = new PendingReply(command, text);
        if (command.isFence()) {
            answer.text = null;
            allDrained.get().onComplete(executed -> {
                answer.text = text;
                flush();
            });
        } else if (command.isRestore() && text.equals(OK)) {
            if (command.hasKnownKey()) {
                recentImports.recordImport(command.key(), command.fingerprint());
            }
            answer.awaitsReplica = true;
        } else if (command.isRestore() && text.startsWith("-BUSYKEY")) {
            answer.text = null;
            resolveBusyKey(command, text).onComplete(resolved -> {
                answer.text = resolved.succeeded() ? resolved.result() : text;
                flush();
            });
        }
        return answer;
    }

    /**
     * Handles keys that no replica acknowledged in time. That is acceptable only if the node has no replica at all, not
     * even one in a full sync.
     */
    private void onWaitUnconfirmed() {
        List<PendingReply> waiting =
                pendingReplies.stream().filter(answer -> answer.awaitsReplica).toList();
        commands.readReplication()
                .map(info -> info.isPrimary() && !info.hasReplicas())
                .onSuccess(recentImports::setNoReplicas)
                .otherwise(false)
                .onSuccess(noReplicas -> {
                    // Skip the keys that a later WAIT has confirmed in the meantime.
                    waiting.stream().filter(answer -> answer.awaitsReplica).forEach(answer -> {
                        answer.awaitsReplica = false;
                        answer.text = noReplicas ? answer.text : "-TRYAGAIN no replica has received the key in time";
                    });
                    flush();
                });
    }

    private void flush() {
        StringBuilder all = new StringBuilder();
        while (!pendingReplies.isEmpty() && pendingReplies.peekFirst().isReady()) {
            PendingReply answer = pendingReplies.pollFirst();
            if (!abandoned && answer.command.hasKnownKey() && answer.text.equals(OK)) {
                recentImports.markAcknowledged(answer.command.key());
            }
            all.append(answer.text).append("\r\n");
        }
        if (all.length() > 0) {
            source.write(Buffer.buffer(all.toString(), StandardCharsets.ISO_8859_1.name()));
        }
    }

    /** Decides the reply when the node already has the key. */
    private Future<String> resolveBusyKey(RestoreCommand command, String busyKeyError) {
        if (command.keyTooLong()) {
            return Future.succeededFuture(busyKeyError);
        }
        Optional<RecentImports.Copy> known = recentImports.find(command.key());
        // The value of an unacknowledged copy is irrelevant, and may be larger than the agent's memory.
        if (known.filter(copy -> !copy.acknowledged()).isPresent()) {
            return Future.succeededFuture(STALE);
        }
        return commands.run(RedisRequest.askingForEach("DUMP", List.of(command.key())))
                .map(List::getLast)
                .map(reply -> {
                    if (abandoned || !isNewestConnection.test(command.key())) {
                        return "-TRYAGAIN the key was sent again meanwhile";
                    }
                    if (reply.isAbsent()) {
                        return reply.isError() ? busyKeyError : "-TRYAGAIN the other copy has gone meanwhile";
                    }
                    return compare(
                            command,
                            Fingerprint.of(reply.bytes()),
                            known.map(RecentImports.Copy::fingerprint),
                            busyKeyError);
                });
    }

    private static String compare(
            RestoreCommand command, Fingerprint existing, Optional<Fingerprint> imported, String busyKeyError) {
        if (existing.isSameValue(command.fingerprint())
                || imported.filter(existing::isSameValue).isPresent()) {
            return STALE;
        }
        boolean leftover = imported.filter(importedPrint -> existing.isCertainlyDifferent(importedPrint)
                        || command.fingerprint().isSameValue(importedPrint))
                .isPresent();
        return leftover ? OK : busyKeyError;
    }
}
