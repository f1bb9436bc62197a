package io.slotkeeper.transfer.importer;

import io.slotkeeper.resp.CommandScanner;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Parses the commands of a replication stream, in batches of whatever is available. Used by one thread. */
final class StreamReader implements CommandScanner.Listener {
    private static final int CHUNK = 1 << 18;
    private static final int MAX_BATCH_COMMANDS = 20_000;
    private static final long MAX_BATCH_BYTES = HeapGate.LARGE_VALUE_BYTES;

    private final Spool spool;
    private final CommandScanner scanner = new CommandScanner(this);
    private final byte[] chunk = new byte[CHUNK];
    private long position;
    private List<byte[]> words = new ArrayList<>();
    private byte[] word = {};
    private int filled;
    private boolean commandComplete;
    /** The size of the command that is being read. */
    private long commandBytes;

    /** @param position the offset at which the stream begins */
    StreamReader(Spool spool, long position) {
        this.spool = spool;
        this.position = position;
    }

    /** Returns the offset up to which the stream has been read. */
    long position() {
        return position;
    }

    /** Returns whether the reader holds the beginning of a command for which it has entered the {@link HeapGate}. */
    boolean holdsLargeCommand() {
        return commandBytes > HeapGate.LARGE_VALUE_BYTES;
    }

    /**
     * Reads the available commands.
     *
     * @param timeoutMillis how long to wait for data; the result is empty after a timeout
     * @throws IOException if the stream has ended
     */
    List<StreamCommand> read(long timeoutMillis) throws IOException {
        List<StreamCommand> commands = new ArrayList<>();
        long end = position + MAX_BATCH_BYTES;
        long waitMillis = timeoutMillis;
        while (commands.size() < MAX_BATCH_COMMANDS && position < end) {
            int count = spool.take(chunk, 0, CHUNK, waitMillis);
            if (count < 0) {
                throw new EOFException("the replication stream has ended");
            }
            if (count == 0) {
                break;
            }
            scan(Arrays.copyOf(chunk, count), commands);
            // Wait for the rest of a partial command, but not for the next command.
            waitMillis = scanner.isBetweenCommands() ? 0 : timeoutMillis;
        }
        return commands;
    }

    private void scan(byte[] bytes, List<StreamCommand> commands) throws IOException {
        int at = 0;
        while (at < bytes.length) {
            int next;
            try {
                next = scanner.scan(bytes, at);
            } catch (UncheckedIOException e) {
                throw e.getCause();
            } catch (IllegalArgumentException e) {
                throw new IOException("invalid replication stream: " + e.getMessage(), e);
            }
            position += next - at;
            at = next;
            if (commandComplete) {
                commands.add(new StreamCommand(words, position));
                words = new ArrayList<>();
                word = new byte[0];
                commandBytes = 0;
                commandComplete = false;
            }
        }
    }

    @Override
    public void onArgumentStart(int index, long length) {
        if (length > Integer.MAX_VALUE - 64) {
            throw new IllegalArgumentException("an argument of " + length + " bytes is too large");
        }
        commandBytes += length;
        if (holdsLargeCommand()) {
            try {
                HeapGate.enter();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        word = new byte[(int) length];
        filled = 0;
    }

    @Override
    public void onArgumentBytes(byte[] bytes, int from, int count) {
        System.arraycopy(bytes, from, word, filled, count);
        filled += count;
    }

    @Override
    public void onArgumentEnd() {
        words.add(word);
    }

    @Override
    public void onCommandEnd() {
        commandComplete = true;
    }
}
