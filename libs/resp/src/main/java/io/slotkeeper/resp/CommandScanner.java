package io.slotkeeper.resp;

/**
 * Finds the commands in a stream of RESP requests (arrays of bulk strings) that arrives in chunks of any size. It
 * buffers no arguments, because one argument may be larger than the heap. Use one instance per connection; not
 * thread-safe.
 */
public final class CommandScanner {
    /** Enough for any length prefix. */
    private static final int MAX_LINE_BYTES = 16;

    private final RespParser parser = new RespParser(MAX_LINE_BYTES);
    private final Listener listener;
    private int wordsLeft;
    private int index;
    private boolean inCommand;
    private boolean inWord;

    /** Receives the parts of each command in stream order. */
    public interface Listener {
        /**
         * Called at the start of an argument.
         *
         * @param index the argument's position; 0 for the command name
         * @param length the argument's length in bytes
         */
        void wordBegins(int index, long length);

        /** Called with one or more bytes of the current argument. The bytes are valid only during the call. */
        void part(byte[] bytes, int from, int count);

        /** Called when the current argument is complete. */
        void wordEnds();

        /** Called after the CRLF that follows the command's last argument. */
        void commandEnds();
    }

    public CommandScanner(Listener listener) {
        this.listener = listener;
    }

    /**
     * Consumes bytes up to the end of the current command or of the array.
     *
     * @return the position of the first unconsumed byte
     * @throws IllegalArgumentException if the bytes are not a valid request stream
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

    /** Returns whether the last byte completed a command. */
    public boolean isBetweenCommands() {
        return !inCommand;
    }

    /** Returns how many arguments of the current command have not been read completely. */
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
            throw new IllegalArgumentException("'" + parser.kind() + length + "' is not a valid length in a command");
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
