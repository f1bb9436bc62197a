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
    private int argumentsLeft;
    private int index;
    private boolean inCommand;
    private boolean inArgument;

    /** Receives the parts of each command in stream order. */
    public interface Listener {
        /**
         * Called at the start of an argument.
         *
         * @param index the argument's position; 0 for the command name
         * @param length the argument's length in bytes
         */
        void onArgumentStart(int index, long length);

        /** Called with one or more bytes of the current argument. The bytes are valid only during the call. */
        void onArgumentBytes(byte[] bytes, int from, int count);

        /** Called when the current argument is complete. */
        void onArgumentEnd();

        /** Called after the CRLF that follows the command's last argument. */
        void onCommandEnd();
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
    public int argumentsLeft() {
        return argumentsLeft;
    }

    private void onToken(byte[] bytes, int from, int to) {
        switch (parser.token()) {
            case LINE -> onLine();
            case BULK_PART -> {
                listener.onArgumentBytes(bytes, from, to - from);
                endArgumentIfComplete();
            }
            case BULK_END -> {
                inArgument = false;
                inCommand = argumentsLeft > 0;
                if (!inCommand) {
                    listener.onCommandEnd();
                }
            }
            case NONE, BLANK -> {
                if (!inArgument && parser.kind() != 0) {
                    requireExpectedKind();
                    inCommand = true;
                }
            }
        }
    }

    private void onLine() {
        requireExpectedKind();
        long length = parser.length();
        if (length < 0 || (argumentsLeft == 0 && length > Integer.MAX_VALUE)) {
            throw new IllegalArgumentException("'" + parser.kind() + length + "' is not a valid length in a command");
        }
        if (argumentsLeft == 0) {
            argumentsLeft = (int) length;
            index = 0;
            inCommand = length > 0;
        } else {
            inArgument = true;
            listener.onArgumentStart(index, length);
            endArgumentIfComplete();
        }
    }

    private void requireExpectedKind() {
        char expected = argumentsLeft == 0 ? '*' : '$';
        if (parser.kind() != expected) {
            throw new IllegalArgumentException("expected '" + expected + "', got byte " + (int) parser.kind());
        }
    }

    private void endArgumentIfComplete() {
        if (parser.bulkLeft() == 0) {
            index++;
            argumentsLeft--;
            listener.onArgumentEnd();
        }
    }
}
