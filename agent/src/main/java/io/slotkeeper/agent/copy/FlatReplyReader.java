package io.slotkeeper.agent.copy;

import io.slotkeeper.resp.RespParser;
import io.vertx.core.buffer.Buffer;
import java.util.function.Consumer;

/**
 * Parses RESP replies from chunks of any size into a flat sequence, ignoring their nesting. Bulk strings go to one
 * callback as a whole, and all other lines go to the other callback.
 */
final class FlatReplyReader {
    private final Consumer<RespParser> lineListener;
    private final Consumer<byte[]> bulkListener;
    private final RespParser parser = new RespParser();
    private byte[] bulk = {};

    /**
     * @param lineListener receives the parser while it is positioned on a line
     */
    FlatReplyReader(Consumer<RespParser> lineListener, Consumer<byte[]> bulkListener) {
        this.lineListener = lineListener;
        this.bulkListener = bulkListener;
    }

    void read(Buffer chunk) {
        byte[] data = chunk.getBytes();
        int at = 0;
        while (at < data.length) {
            int from = at;
            at = parser.parse(data, from);
            switch (parser.token()) {
                case LINE -> onLine();
                case BULK_PART ->
                    System.arraycopy(data, from, bulk, bulk.length - (int) parser.bulkLeft() - (at - from), at - from);
                case BULK_END -> bulkListener.accept(bulk);
                case NONE, BLANK -> {}
            }
        }
    }

    private void onLine() {
        if (parser.kind() == '$') {
            bulk = new byte[(int) parser.length()];
        } else {
            lineListener.accept(parser);
        }
    }
}
