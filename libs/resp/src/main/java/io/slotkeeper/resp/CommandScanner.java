package io.slotkeeper.resp;

/**
 * Finds the commands in a stream of requests, arrays of bulk strings, that comes in pieces of any size. Keeps nothing of
 * them: a word may be larger than the memory. For one connection and one thread.
 */
public final class CommandScanner {
    /** Enough for any length. */
    private static final int MAX_LINE_BYTES = 16;

    private final RespParser parser = new RespParser(MAX_LINE_BYTES);
    private final Listener listener;
    private int wordsLeft;
    private int index;
    private boolean inCommand;
    private boolean inWord;

    /** Hears of commands in the order of their bytes. */
    public interface Listener {
        /**
         * A word begins.
         *
         * @param index 0 for the command's name
         * @param length in bytes
         */
        void wordBegins(int index, long length);

        /** Some more bytes of it, at least one. They are valid during the call only. */
        void part(byte[] bytes, int from, int count);

        /** It is complete. */
        void wordEnds();

        /** The last word of the command has ended, and its line too. */
        void commandEnds();
    }

    public CommandScanner(Listener listener) {
        this.listener = listener;
    }

    /**
     * Takes bytes up to the end of a command, or all that there are.
     *
     * @return where it stopped
     * @throws IllegalArgumentException if they are no such stream
     */
    public int scan(byte[] bytes, int from) {
        int at = from;
        do {
            int start = at;
            at = parser.parse(bytes, at);
            onToken(bytes, start, at);
        } while (at < bytes.length && !isBetweenCommands());
        return at;
    }

    /** Whether the last byte ended a command, so that another may follow it. */
    public boolean isBetweenCommands() {
        return !inCommand;
    }

    /** How many words of the command are still to begin. */
    public int wordsLeft() {
        return wordsLeft;
    }

    private void onToken(byte[] bytes, int from, int to) {
        switch (parser.token()) {
            case LINE -> onLine();
            case BULK_PART -> {
                listener.part(bytes, from, to - from);
                endWordIfComplete();
            }
            case BULK_END -> {
                inWord = false;
                inCommand = wordsLeft > 0;
                if (!inCommand) {
                    listener.commandEnds();
                }
            }
            case NONE, BLANK -> {
                if (!inWord && parser.kind() != 0) {
                    requireExpectedKind();
                    inCommand = true;
                }
            }
        }
    }

    private void onLine() {
        requireExpectedKind();
        long length = parser.length();
        if (length < 0 || (wordsLeft == 0 && length > Integer.MAX_VALUE)) {
            throw new IllegalArgumentException("'" + parser.kind() + length + "' begins no command");
        }
        if (wordsLeft == 0) {
            wordsLeft = (int) length;
            index = 0;
            inCommand = length > 0;
        } else {
            inWord = true;
            listener.wordBegins(index, length);
            endWordIfComplete();
        }
    }

    private void requireExpectedKind() {
        char expected = wordsLeft == 0 ? '*' : '$';
        if (parser.kind() != expected) {
            throw new IllegalArgumentException("expected '" + expected + "', got byte " + (int) parser.kind());
        }
    }

    private void endWordIfComplete() {
        if (parser.bulkLeft() == 0) {
            index++;
            wordsLeft--;
            listener.wordEnds();
        }
    }
}
