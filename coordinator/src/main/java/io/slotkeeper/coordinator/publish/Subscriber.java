package io.slotkeeper.coordinator.publish;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.http.WebSocketFrame;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the slot map to one WebSocket client. A subscriber is a cursor into the change log: it sends strictly ascending
 * versions and has no queue. It has three special states:
 *
 * <ul>
 *   <li><em>Behind</em>: the client does not keep up. It gets nothing until its socket has drained, and then one
 *       snapshot of the newest map.
 *   <li><em>Replaying</em>: the client has resumed. It gets the changes from the log at the pace of its socket.
 *   <li><em>Ahead</em>: the client has a version that this coordinator has not received yet. It gets nothing older than
 *       that version.
 * </ul>
 *
 * <p>Confined to the event loop of its socket.
 */
final class Subscriber {
    /** The number of bytes that may be queued for one socket before the client counts as slow. */
    static final int BUFFER_LIMIT = 64 * 1024;

    /**
     * The number of pings that may stay unanswered. With one ping every 10 s, a stream is closed 40 to 50 s after its
     * client stops responding. A client that pauses for 30 s is never disconnected.
     */
    static final int MAX_UNANSWERED_PINGS = 3;

    private static final Logger LOG = LoggerFactory.getLogger(Subscriber.class);
    private static final short POLICY_VIOLATION = 1008;
    private static final short UNSUPPORTED_DATA = 1003;
    private static final short GOING_AWAY = 1001;
    private static final short TRY_AGAIN_LATER = 1013;

    /** The payload of a ping with which a client asks whether its map is current. */
    private static final Pattern QUESTION = Pattern.compile("current ([0-9]{1,18})");

    private final ServerWebSocket socket;
    private final SlotMapPublisher source;
    private final ChangeLog log;
    private final CoordinatorMetrics metrics;
    private long next;
    private long buffered;
    private int unanswered;
    private boolean replaying;
    private boolean behind;
    private boolean advancing;
    private boolean closing;
    /** The number of the newest question that is not answered yet. */
    private OptionalLong question = OptionalLong.empty();

    Subscriber(ServerWebSocket socket, SlotMapPublisher source, CoordinatorMetrics metrics) {
        this.socket = socket;
        this.source = source;
        this.log = source.changes();
        this.metrics = metrics;
    }

    /** Installs the socket handlers, and sends the changes since the given version or a snapshot. */
    void open(OptionalLong since) {
        socket.frameHandler(this::received);
        socket.pongHandler(pong -> unanswered = 0);
        socket.exceptionHandler(e -> LOG.debug("The stream to {} failed: {}", socket.remoteAddress(), e.toString()));
        boolean ahead = since.isPresent() && since.getAsLong() > log.head() && !source.isAuthoritative();
        if (ahead || (since.isPresent() && log.reachesBackTo(since.getAsLong()))) {
            next = since.getAsLong() + 1;
            replaying = true;
        } else {
            sendSnapshot();
        }
        advance();
    }

    /** Sends the versions that the client does not have yet, as long as the socket has room. */
    void advance() {
        if (advancing || closing) {
            return;
        }
        advancing = true;
        while (!behind && next <= log.head() && checkRoom()) {
            Optional<MapFrame> change = log.change(next);
            if (change.isPresent()) {
                next++;
                send(change.get());
            } else {
                sendSnapshot();
            }
        }
        replaying &= next <= log.head() || isAhead();
        advancing = false;
    }

    private boolean checkRoom() {
        if (buffered < BUFFER_LIMIT) {
            return true;
        }
        behind = !replaying;
        return false;
    }

    private void sendSnapshot() {
        MapFrame snapshot = source.snapshot();
        next = snapshot.version() + 1;
        send(snapshot);
    }

    private void send(MapFrame frame) {
        buffered += frame.bytes().length();
        metrics.sending(frame);
        // The public Vert.x API cannot share the bytes of a text frame. Copying them is the only cost per subscriber.
        socket.writeTextMessage(frame.text()).onComplete(done -> onFlushed(frame));
    }

    /** Called when a frame has been written to the socket, or the socket has closed. */
    private void onFlushed(MapFrame frame) {
        buffered -= frame.bytes().length();
        metrics.flushed(frame);
        if (closing || socket.isClosed()) {
            return;
        }
        if (behind && buffered == 0) {
            behind = false;
            metrics.slowReaderSnapshots.increment();
            sendSnapshot();
            advance();
        } else if (replaying && buffered <= BUFFER_LIMIT / 2) {
            advance();
        }
    }

    /** Returns whether the client has a version that this coordinator does not have. */
    boolean isAhead() {
        return next > log.head() + 1;
    }

    /** Closes the stream because this coordinator has not caught up with the client's version. */
    void closeAsAhead() {
        close(
                TRY_AGAIN_LATER,
                "this coordinator is at version " + log.head() + " and does not have version " + (next - 1)
                        + " yet; connect to another one");
    }

    /** Closes the stream because this coordinator has no leader and receives no changes. */
    void closeWithoutLeader() {
        close(
                TRY_AGAIN_LATER,
                "this coordinator has no leader, and its map may be stale; connect to another one with since="
                        + (next - 1));
    }

    /** Pings the client, or closes the stream if the client has not responded for too long. */
    void ping() {
        if (closing) {
            return;
        }
        if (unanswered > MAX_UNANSWERED_PINGS) {
            close(GOING_AWAY, "no pong for more than 30 seconds; reconnect with since=" + (next - 1));
            return;
        }
        unanswered++;
        if (buffered == 0) {
            // Skip the ping while there is a backlog: it would only queue behind the backlog and add to it.
            socket.writePing(Buffer.buffer());
        }
    }

    private void received(WebSocketFrame frame) {
        if (frame.isText()) {
            close(POLICY_VIOLATION, "this stream accepts no messages; send requests to the REST interface");
        } else if (frame.isBinary() || frame.isContinuation()) {
            close(UNSUPPORTED_DATA, "this stream accepts no data; send requests to the REST interface");
        } else if (frame.isPing()) {
            Matcher payload = QUESTION.matcher(frame.binaryData().toString(StandardCharsets.US_ASCII));
            if (payload.matches()) {
                asked(Long.parseLong(payload.group(1)));
            }
        }
    }

    private void asked(long number) {
        boolean checking = question.isPresent();
        question = OptionalLong.of(number);
        if (!checking) {
            source.isCurrent().onComplete(this::answer, failure -> answer(false));
        }
    }

    /** Sends a {@code current} frame, but only behind all the changes that it vouches for. */
    private void answer(boolean current) {
        long number = question.orElseThrow();
        question = OptionalLong.empty();
        long version = log.head();
        if (!current || closing || socket.isClosed()) {
            return;
        }
        advance();
        if (next > version && !socket.writeQueueFull()) {
            socket.writeTextMessage(FrameEncoder.current(version, number));
        }
    }

    /** Closes the stream because this coordinator is stopping. */
    void closeOnShutdown() {
        close(GOING_AWAY, "this coordinator is stopping; reconnect to another with since=" + (next - 1));
    }

    private void close(short code, String reason) {
        if (!closing) {
            closing = true;
            socket.close(code, reason);
        }
    }
}
