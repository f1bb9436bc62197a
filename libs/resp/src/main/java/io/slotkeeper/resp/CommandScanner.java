package io.slotkeeper.resp;

/**
 * Finds the commands in a stream of requests, arrays of bulk strings, that comes in pieces of any size. Keeps nothing of
 * them: a word may be larger than the memory. For one connection and one thread.
 */
public final class CommandScanner {
    /** Longer than any length that Redis takes. */
    private static final int DIGITS = 12;

    private final Listener listener;
    private int wordsLeft;
    private int index;
    /** After a word its line break follows. */
    private boolean lineBreakDue;

    /** First character of the line that is being read, 0 before it. */
    private int sign;

    private long number;
    private int digits;
    /** Of the word that is being read, -1 between words. */
    private long bytesLeft = -1;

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
            at = bytesLeft >= 0 ? scanWord(bytes, at) : scanLine(bytes, at);
        } while (at < bytes.length && !isBetweenCommands());
        return at;
    }

    /** Whether the last byte ended a command, so that another may follow it. */
    public boolean isBetweenCommands() {
        return wordsLeft == 0 && bytesLeft < 0 && sign == 0 && !lineBreakDue;
    }

    /** How many words of the command are still to begin. */
    public int wordsLeft() {
        return wordsLeft;
    }

    private int scanLine(byte[] bytes, int from) {
        int at = from;
        while (at < bytes.length) {
            int c = bytes[at++];
            if (c == '\n') {
                takeLine();
                return at;
            }
            if (c != '\r') {
                takeCharacter(c);
            }
        }
        return at;
    }

    private void takeCharacter(int c) {
        if (sign == 0 && !lineBreakDue) {
            sign = c;
        } else if (sign != 0 && c >= '0' && c <= '9' && digits < DIGITS) {
            number = 10 * number + (c - '0');
            digits++;
        } else {
            throw new IllegalArgumentException("the byte " + c + " stands where a length should");
        }
    }

    private void takeLine() {
        if (lineBreakDue) {
            lineBreakDue = false;
            if (wordsLeft == 0) {
                listener.commandEnds();
            }
            return;
        }
        if (sign == '*' && digits > 0 && wordsLeft == 0 && number <= Integer.MAX_VALUE) {
            wordsLeft = (int) number;
            index = 0;
        } else if (sign == '$' && digits > 0 && wordsLeft > 0) {
            bytesLeft = number;
            listener.wordBegins(index, number);
            if (number == 0) {
                wordEnded();
            }
        } else if (sign != 0) {
            throw new IllegalArgumentException("'" + (char) sign + number + "' begins no command");
        }
        sign = 0;
        number = 0;
        digits = 0;
    }

    private int scanWord(byte[] bytes, int from) {
        int count = (int) Math.min(bytesLeft, bytes.length - from);
        listener.part(bytes, from, count);
        bytesLeft -= count;
        if (bytesLeft == 0) {
            wordEnded();
        }
        return from + count;
    }

    private void wordEnded() {
        bytesLeft = -1;
        index++;
        wordsLeft--;
        lineBreakDue = true;
        listener.wordEnds();
    }
}
