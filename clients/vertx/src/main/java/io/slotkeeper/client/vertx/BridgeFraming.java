package io.slotkeeper.client.vertx;

import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.core.parsetools.RecordParser;
import java.util.function.Consumer;

/** Encodes and decodes the frames of the TCP bridge: a four-byte big-endian length, followed by a JSON object. */
final class BridgeFraming implements Handler<Buffer> {
    /** Far above the largest slot map, and below the length that the first bytes of an HTTP or TLS reply spell. */
    private static final int MAX_FRAME_BYTES = 64 << 20;

    private final RecordParser parser = RecordParser.newFixed(Integer.BYTES);
    private final Consumer<JsonObject> frames;
    private final Runnable onGarbage;
    private boolean expectsLength = true;

    BridgeFraming(Consumer<JsonObject> frames, Runnable onGarbage) {
        this.frames = frames;
        this.onGarbage = onGarbage;
        parser.handler(this::onRecord);
    }

    static Buffer encode(JsonObject frame) {
        Buffer json = frame.toBuffer();
        return Buffer.buffer().appendInt(json.length()).appendBuffer(json);
    }

    @Override
    public void handle(Buffer received) {
        parser.handle(received);
    }

    private void onRecord(Buffer bytes) {
        try {
            if (expectsLength) {
                parser.fixedSizeMode(length(bytes));
            } else {
                parser.fixedSizeMode(Integer.BYTES);
                frames.accept(new JsonObject(bytes));
            }
            expectsLength = !expectsLength;
        } catch (DecodeException | ClassCastException e) {
            // Everything after an invalid frame is discarded, because the next frame boundary is unknown.
            parser.handler(discarded -> {});
            onGarbage.run();
        }
    }

    private static int length(Buffer header) {
        int length = header.getInt(0);
        if (length < 1 || length > MAX_FRAME_BYTES) {
            throw new DecodeException("invalid frame length " + length);
        }
        return length;
    }
}
