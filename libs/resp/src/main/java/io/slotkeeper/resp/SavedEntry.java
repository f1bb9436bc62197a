package io.slotkeeper.resp;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * An entry of a file of lost writes, which an agent writes and {@code slotkeeper lost-writes} reads. Each entry is a RESP array whose
 * first word names its kind. The entries hold user data, so their {@code toString} must not reach a log.
 */
public sealed interface SavedEntry {

    /**
     * A command of the former primary.
     *
     * @param position the replication offset after the command; for an AOF, that of the history marker before it
     * @param transaction the same number for all commands of a transaction or script
     * @param keys the keys that it may have changed
     */
    record Write(long position, long transaction, List<DatabaseKey> keys, CommandStream.Command command)
            implements SavedEntry {
        @Override
        public void writeTo(RespWriter out) {
            out.arrayHeader(5 + 2 * keys.size() + command.words().size());
            texts(out, "write", position, transaction, command.truncated(), keys.size());
            keys.forEach(key -> texts(out, key.database(), key.name()));
            command.words().forEach(out::bulkString);
        }
    }

    /**
     * The final state of a key on the former primary.
     *
     * @param type the reply to {@code TYPE}, which is {@code none} for a deleted key
     * @param expiresAtMillis in milliseconds since 1970; 0 for never
     * @param preview see {@link ValuePreview}
     * @param dump the reply to {@code DUMP}, with one character per byte; empty for a deleted key
     */
    record Value(DatabaseKey key, String type, long expiresAtMillis, String preview, String dump)
            implements SavedEntry {
        @Override
        public void writeTo(RespWriter out) {
            texts(out.arrayHeader(7), "value", key.database(), key.name(), type, expiresAtMillis, preview, dump);
        }
    }

    void writeTo(RespWriter out);

    private static void texts(RespWriter out, Object... values) {
        for (Object value : values) {
            out.bulkString(value.toString().getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    /** Reads all entries. Skips those of unknown kinds, and a last one that a crash has cut. */
    static void readAll(InputStream file, Consumer<SavedEntry> consumer) throws IOException {
        CommandStream stream = new CommandStream(new BufferedInputStream(file), Integer.MAX_VALUE, Long.MAX_VALUE);
        try {
            for (var entry = stream.next(); entry.isPresent(); entry = stream.next()) {
                parse(entry.get()).ifPresent(consumer);
            }
        } catch (EOFException cut) {
            return;
        }
    }

    private static Optional<SavedEntry> parse(CommandStream.Command entry) {
        if (entry.word(0).equals("value")) {
            return Optional.of(new Value(
                    key(entry, 1), entry.word(3), Long.parseLong(entry.word(4)), entry.word(5), entry.word(6)));
        }
        if (!entry.word(0).equals("write")) {
            return Optional.empty();
        }
        int keys = Integer.parseInt(entry.word(4));
        return Optional.of(new Write(
                Long.parseLong(entry.word(1)),
                Long.parseLong(entry.word(2)),
                IntStream.range(0, keys).mapToObj(i -> key(entry, 5 + 2 * i)).toList(),
                new CommandStream.Command(
                        entry.words().subList(5 + 2 * keys, entry.words().size()),
                        Boolean.parseBoolean(entry.word(3)))));
    }

    private static DatabaseKey key(CommandStream.Command entry, int index) {
        return new DatabaseKey(Integer.parseInt(entry.word(index)), entry.word(index + 1));
    }
}
