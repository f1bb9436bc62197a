package io.slotkeeper.agent.lostwrites;

import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.resp.CommandStream;
import io.slotkeeper.resp.DatabaseKey;
import io.slotkeeper.resp.KeyCommands;
import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.resp.SavedEntry;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Turns a {@link Tail} into entries: each write with its keys, and the final value of each key. Blocks, and is used once. */
final class EntryWriter {
    /** These limits keep the entries within the agent's small heap. */
    static final int MAX_KEYS = 150_000;

    private static final int MAX_WORD_BYTES = 256 * 1024;
    private static final int MAX_COMMAND_BYTES = 1 << 20;
    private static final int MAX_VALUE_BYTES = 4 << 20;
    private static final int BATCH_KEYS = 200;

    private final BlockingNode node;
    private final Store store;
    private final Tail tail;
    private final String stream;
    private final BooleanSupplier inTime;
    private final Set<Long> seen = new HashSet<>();
    private final Set<String> gaps = new LinkedHashSet<>();
    private final List<DatabaseKey> batch = new ArrayList<>();
    private final RespWriter encoder = new RespWriter();
    private List<Integer> usedDatabases = List.of();
    private Optional<ValueReader> values = Optional.empty();
    private OutputStream out;
    private long room;
    private long batchBytes;

    /** @param inTime tells whether the work may continue */
    EntryWriter(BlockingNode node, Store store, Tail tail, String stream, BooleanSupplier inTime) {
        this.node = node;
        this.store = store;
        this.tail = tail;
        this.stream = stream;
        this.inTime = inTime;
    }

    /** Returns a number that stands for a key, because the names may not fit into the heap. */
    static long fingerprint(DatabaseKey key) {
        long hash = 0xcbf29ce484222325L + key.database();
        for (int i = 0; i < key.name().length(); i++) {
            hash = (hash ^ key.name().charAt(i)) * 0x100000001b3L;
            hash ^= hash >>> 32;
        }
        return hash;
    }

    /**
     * Writes {@link Store#entries}, and returns why writes are missing from it.
     *
     * @param runId the process whose values belong to the tail
     */
    List<String> write(String runId) throws IOException {
        room = store.room();
        values = Optional.of(new ValueReader(node, runId, MAX_VALUE_BYTES));
        usedDatabases = values.get().usedDatabases();
        try (InputStream in = new BufferedInputStream(Files.newInputStream(store.commands()));
                OutputStream entries = store.create(store.entries())) {
            out = entries;
            try {
                writeCommands(new CommandStream(in, MAX_WORD_BYTES, MAX_COMMAND_BYTES));
            } catch (EOFException cutCommand) {
                // The server did not acknowledge a command that it had not written completely.
            }
            writeValues();
        }
        return List.copyOf(gaps);
    }

    private void writeCommands(CommandStream commands) throws IOException {
        List<Integer> databases =
                tail.database().isPresent() ? List.of(tail.database().getAsInt()) : usedDatabases;
        long position = tail.start();
        long transaction = 0;
        boolean inTransaction = false;
        for (var next = commands.next(); next.isPresent(); next = commands.next()) {
            CommandStream.Command command = next.get();
            position = tail.fromAof()
                    ? AofTail.offsetOf(command, stream).orElse(position)
                    : tail.start() + commands.position();
            transaction += inTransaction ? 0 : 1;
            switch (command.name()) {
                case "SELECT" -> databases = List.of(Integer.parseInt(command.word(1)));
                case "MULTI" -> inTransaction = true;
                case "EXEC" -> inTransaction = false;
                default -> {
                    if (!command.changesNoKey()) {
                        if (!inTransaction && !mayContinue()) {
                            return;
                        }
                        write(new SavedEntry.Write(position, transaction, keysOf(command, databases), command));
                    }
                }
            }
        }
    }

    private boolean mayContinue() {
        if (room <= 0) {
            gaps.add("lost-writes-max-size or the free disk space is too small");
        } else if (seen.size() >= MAX_KEYS) {
            gaps.add("more than " + MAX_KEYS + " keys were written");
        } else if (!inTime.getAsBoolean()) {
            gaps.add("saving took longer than lost-writes-timeout");
        } else {
            return true;
        }
        return false;
    }

    private List<DatabaseKey> keysOf(CommandStream.Command command, List<Integer> selected) throws IOException {
        List<byte[]> names;
        if (KeyCommands.hasOneKey(command.name())) {
            names = command.words().subList(1, 2).stream()
                    .filter(name -> name.length < MAX_WORD_BYTES)
                    .toList();
        } else if (command.truncated()) {
            names = List.of();
        } else {
            RedisRequest query = RedisRequest.of("COMMAND", "GETKEYS");
            command.words().forEach(query::arg);
            names = node.run(query).elements().stream().map(NodeReply::bytes).toList();
        }
        if (names.isEmpty() || KeyCommands.runsScript(command.name())) {
            gaps.add("the keys of a " + command.name().replaceAll("[^A-Z._]", "") + " command are unknown");
        }
        Stream<Integer> databases =
                Stream.concat(selected.stream(), command.crossesDatabases() ? usedDatabases.stream() : Stream.empty());
        return databases
                .distinct()
                .flatMap(database -> names.stream().map(name -> DatabaseKey.of(database, name)))
                .toList();
    }

    private void write(SavedEntry.Write write) throws IOException {
        append(write);
        for (DatabaseKey key : write.keys()) {
            if (seen.size() < MAX_KEYS && seen.add(fingerprint(key))) {
                batch.add(key);
                batchBytes += key.name().length();
            }
            if (batch.size() >= BATCH_KEYS || batchBytes >= MAX_WORD_BYTES) {
                writeValues();
            }
        }
    }

    /** Once the values are gone, the commands alone still name what was lost. */
    private void writeValues() throws IOException {
        if (values.isPresent() && !batch.isEmpty() && !values.get().read(batch, this::appendIfRoom)) {
            values = Optional.empty();
        }
        batch.clear();
        batchBytes = 0;
    }

    private void appendIfRoom(SavedEntry.Value value) throws IOException {
        if (value.dump().length() < room) {
            append(value);
        }
    }

    private void append(SavedEntry entry) throws IOException {
        entry.writeTo(encoder.clear());
        out.write(encoder.array(), 0, encoder.length());
        room -= encoder.length();
    }
}
