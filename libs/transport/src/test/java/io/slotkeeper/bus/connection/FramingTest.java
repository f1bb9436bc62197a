package io.slotkeeper.bus.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests message framing over a real connection. */
class FramingTest {
    private static final int MAX_LENGTH = 200_000;

    private final Vertx vertx = Vertx.vertx();
    private final NetClient client = vertx.createNetClient();
    private final List<byte[]> received = new CopyOnWriteArrayList<>();
    private final Random random = new Random(1);

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 7, 1000})
    void messagesAreReassembledFromChunksOfAnySize(int chunkSize) {
        List<byte[]> sent = IntStream.of(1, 2, 5, 60, 1, Math.min(MAX_LENGTH, 300 * chunkSize), 9)
                .mapToObj(this::message)
                .toList();
        Buffer all = Buffer.buffer();
        sent.forEach(message -> Framing.append(all, message));

        NetSocket socket = connect(received::add);
        for (int at = 0; at < all.length(); at += chunkSize) {
            socket.write(all.getBuffer(at, Math.min(all.length(), at + chunkSize)))
                    .await();
        }

        Awaitility.await().until(() -> received.size() >= sent.size());
        assertThat(received).containsExactlyElementsOf(sent);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, MAX_LENGTH + 1})
    void anInvalidLengthClosesTheConnectionAfterEarlierMessages(int length) {
        byte[] good = message(3);
        AtomicBoolean closed = new AtomicBoolean();
        NetSocket socket = connect(received::add).closeHandler(v -> closed.set(true));

        socket.write(Framing.append(Framing.append(Buffer.buffer(), good).appendInt(length), message(3)));

        Awaitility.await().untilTrue(closed);
        assertThat(received).containsExactly(good);
    }

    @Test
    void aFailingHandlerClosesTheConnection() {
        AtomicBoolean closed = new AtomicBoolean();
        NetSocket socket = connect(message -> {
                    received.add(message);
                    throw new IllegalStateException("broken");
                })
                .closeHandler(v -> closed.set(true));

        socket.write(Framing.append(Framing.append(Buffer.buffer(), message(3)), message(3)));

        Awaitility.await().untilTrue(closed);
        assertThat(received).hasSize(1);
    }

    private byte[] message(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private NetSocket connect(Handler<byte[]> handler) {
        int port = vertx.createNetServer()
                .connectHandler(socket -> Framing.read(socket, MAX_LENGTH, handler))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        return client.connect(port, "127.0.0.1").await();
    }
}
