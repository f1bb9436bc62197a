package io.slotkeeper.agent.gate;

import io.slotkeeper.resp.CommandScanner;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Parses the commands in a request stream while the stream is relayed. Keeps command names and keys, but only a
 * fingerprint of the payload, which may be larger than the agent's memory.
 *
 * <p>Rejects all commands except those that {@code MIGRATE} sends, because the node may not be open to every client
 * that can reach this host. Each instance serves one connection.
 */
final class RestoreScanner implements CommandScanner.Listener {
    private static final int MAX_NAME_BYTES = 64;

    /**
     * Longer keys are not kept. A node that requires a password disconnects an unauthenticated client that announces an
     * argument this long.
     */
    private static final int MAX_KEY_BYTES = 1 << 20;

    private static final int NAME = 0;
    private static final int KEY = 1;
    private static final int PAYLOAD = 3;

    private static final Set<String> ALLOWED_COMMANDS = Set.of("AUTH", "SELECT", "RESTORE", "RESTORE-ASKING");

    private final CommandScanner scanner = new CommandScanner(this);
    private final Consumer<RestoreCommand> commands;
    private int argument;
    private long length;
    private boolean begun;
    private int type;
    private int format;
    private long tail;
    /** Grows only as bytes arrive, because any client can announce a large length. */
    private Buffer kept = Buffer.buffer(0);

    private boolean keeps;
    private boolean keyTooLong;
    private String name = "";
    private Buffer key = Buffer.buffer();
    private Fingerprint fingerprint = Fingerprint.NONE;

    /**
     * Creates a scanner.
     *
     * @param commands receives each command after its last byte has been scanned
     */
    RestoreScanner(Consumer<RestoreCommand> commands) {
        this.commands = commands;
    }

    /**
     * Scans the next chunk.
     *
     * @throws IllegalArgumentException if the bytes are not a valid request stream, or contain a command that is not
     *     allowed
     */
    void scan(Buffer chunk) {
        byte[] bytes = chunk.getBytes();
        int at = 0;
        while (at < bytes.length) {
            at = scanner.scan(bytes, at);
        }
    }

    /** Returns whether the last byte completed a command, so that another command may be inserted. */
    boolean isBetweenCommands() {
        return scanner.isBetweenCommands();
    }

    @Override
    public void onArgumentStart(int index, long bytes) {
        argument = index;
        length = bytes;
        begun = false;
        tail = 0;
        keeps = index == NAME
                ? bytes <= MAX_NAME_BYTES
                : index == KEY && bytes <= MAX_KEY_BYTES && RestoreCommand.isRestore(name);
        if (index <= KEY) {
            kept = Buffer.buffer(0);
        }
    }

    @Override
    public void onArgumentBytes(byte[] bytes, int from, int count) {
        if (!begun) {
            type = bytes[from] & 0xff;
            begun = true;
        }
        if (keeps) {
            kept.appendBytes(bytes, from, count);
        }
        // Track the last ten bytes across chunks: two for the RDB version and eight for the checksum, both read as
        // big-endian.
        for (int i = Math.max(0, count - Fingerprint.FOOTER); i < count; i++) {
            format = (format << 8 | (int) (tail >>> 56)) & 0xffff;
            tail = tail << 8 | (bytes[from + i] & 0xff);
        }
    }

    @Override
    public void onArgumentEnd() {
        if (argument == NAME) {
            name = kept.toString(StandardCharsets.US_ASCII);
            if (!ALLOWED_COMMANDS.contains(name.toUpperCase(Locale.ROOT))) {
                throw new IllegalArgumentException("the command is not one of " + ALLOWED_COMMANDS);
            }
            key = Buffer.buffer();
            fingerprint = Fingerprint.NONE;
        } else if (argument == KEY) {
            key = kept;
            keyTooLong = length > MAX_KEY_BYTES;
        } else if (argument == PAYLOAD && length >= Fingerprint.FOOTER) {
            fingerprint = new Fingerprint(type, length, format, tail);
        }
    }

    @Override
    public void onCommandEnd() {
        commands.accept(new RestoreCommand(name, key, keyTooLong, fingerprint));
    }
}
