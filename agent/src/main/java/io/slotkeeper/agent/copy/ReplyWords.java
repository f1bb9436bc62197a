package io.slotkeeper.agent.copy;

import io.slotkeeper.resp.RespParser;
import io.vertx.core.buffer.Buffer;
import java.util.function.Consumer;

/**
 * Parses RESP replies from chunks of any size into a flat sequence, ignoring their nesting. Bulk strings go to one
 * callback as a whole, and all other lines go to the other callback.
 */
final class ReplyWords {
    private final Consumer<RespParser> lines;
    private final Consumer<byte[]> words;
    private final RespParser parser = new RespParser();
    private byte[] word = {};

    /**
     * @param lines receives the parser while it is positioned on a line
     */
    ReplyWords(Consumer<RespParser> lines, Consumer<byte[]> words) {
        this.lines = lines;
        this.words = words;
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
                    System.arraycopy(data, from, word, word.length - (int) parser.bulkLeft() - (at - from), at - from);
                case BULK_END -> words.accept(word);
                case NONE, BLANK -> {}
            }
        }
    }

    private void onLine() {
        if (parser.kind() == '$') {
            word = new byte[(int) parser.length()];
        } else {
            lines.accept(parser);
        }
    }
}
