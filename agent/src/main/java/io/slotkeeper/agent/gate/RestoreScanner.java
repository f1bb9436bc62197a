package io.slotkeeper.agent.gate;

import io.slotkeeper.resp.CommandScanner;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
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

    /**
     * One command that a source node sends during a key migration. Only a fingerprint of the payload is kept.
     *
     * @param name the command name as the source sent it
     * @param key the key of a {@code RESTORE}; empty for other commands
     * @param keyTooLong whether the key was too long to keep, in which case {@code key} is empty
     * @param fingerprint the payload's fingerprint; {@link Fingerprint#NONE} if there is no payload
     */
    record RestoreCommand(String name, Buffer key, boolean keyTooLong, Fingerprint fingerprint) {
        /** Returns whether the command restores a key. */
        boolean isRestore() {
            return isRestore(name);
        }

        /** Returns whether the command restores a key whose name is known. The name may be the empty string. */
        boolean hasKnownKey() {
            return isRestore() && !keyTooLong;
        }

        /**
         * Returns whether this is a {@code RESTORE} without a value, which a source's agent sends to cut off its earlier
         * connections.
         */
        boolean isFence() {
            return isRestore() && fingerprint.equals(Fingerprint.NONE);
        }

        static boolean isRestore(String name) {
            return name.toUpperCase(Locale.ROOT).startsWith("RESTORE");
        }
    }

    /**
     * Identifies a serialized value by its type, its length and the checksum in its last eight bytes.
     *
     * @param type the first byte; -1 if there is no value
     * @param length the length in bytes
     * @param format the RDB version, which is the two bytes before the checksum
     * @param checksum the CRC-64 of the value, as Redis wrote it
     */
    record Fingerprint(int type, long length, int format, long checksum) {
        static final Fingerprint NONE = new Fingerprint(-1, 0, 0, 0);
        /**
         * The RDB types of sets and hashes that are stored as hash tables. Two servers serialize their elements in
         * different orders.
         */
        private static final int SET = 2;

        private static final int HASH = 4;
        /** Higher type numbers may also be hash tables. */
        private static final int LAST_KNOWN_TYPE = 21;

        private static final int CHECKSUM = 8;
        /** The length of the RDB version and the checksum together. */
        static final int FOOTER = 2 + CHECKSUM;

        static Fingerprint of(byte[] payload) {
            if (payload.length < FOOTER) {
                return NONE;
            }
            ByteBuffer footer = ByteBuffer.wrap(payload, payload.length - FOOTER, FOOTER);
            return new Fingerprint(
                    payload[0] & 0xff, payload.length, Short.toUnsignedInt(footer.getShort()), footer.getLong());
        }

        /** Returns whether both fingerprints describe the same value. Unordered values can be compared only by length. */
        boolean isSameValue(Fingerprint other) {
            boolean unordered = type == SET || type == HASH;
            return type == other.type && length == other.length && (unordered || checksum == other.checksum);
        }

        /**
         * Returns whether the values certainly differ. A server may store a restored value in a different encoding, which
         * cannot be compared.
         */
        boolean isCertainlyDifferent(Fingerprint other) {
            boolean comparable = type == other.type && format == other.format;
            return comparable && (length != other.length || (type <= LAST_KNOWN_TYPE && !isSameValue(other)));
        }
    }
}
