package io.slotkeeper.transfer.importer;

import io.slotkeeper.resp.KeyCommands;
import io.slotkeeper.resp.RespWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Plans the work for consecutive commands of the replication stream: which commands are replayed, and which keys are
 * read again.
 *
 * <pre>
 * command                                     effect
 * DEL, UNLINK, MSET, SET (absolute TTL only)  defines the whole value
 * LMOVE, RPOPLPUSH, SMOVE                     removes an element from one key and adds it to another
 * other commands with one key                 changes the value
 * MOVE, COPY ... DB                           also touches a key in another database
 * any other command                           touches the keys that COMMAND reports, or else every argument
 * FLUSHALL and similar, or no arguments       touches all keys
 * a script                                    may change any key, so the import fails
 * </pre>
 */
final class ChangeBatch {
    private static final int SET_WITH_TTL = 5;
    private static final byte[] SET = RespWriter.bytes("SET");
    private static final byte[] UNLINK = RespWriter.bytes("UNLINK");
    private static final byte[] SREM = RespWriter.bytes("SREM");
    private static final byte[] SADD = RespWriter.bytes("SADD");
    private static final Set<String> NO_DATA_CHANGE =
            Set.of("PING", "MULTI", "EXEC", "REPLCONF", "PUBLISH", "SPUBLISH", "SCRIPT", "ACL", "CONFIG");
    private static final Set<String> FLUSH_COMMANDS = Set.of("FLUSHALL", "FLUSHDB", "SWAPDB");
    private static final Set<String> FLUSH_MODES = Set.of("ASYNC", "SYNC");
    private static final Set<String> ABSOLUTE_TTL_OPTIONS = Set.of("PXAT", "EXAT");
    /**
     * Single-key commands whose replay could give a different result: they set a relative TTL, depend on the server
     * version, or read undeclared keys.
     */
    private static final Set<String> NOT_REPLAYABLE = Set.of(
            "EXPIRE",
            "PEXPIRE",
            "GETEX",
            "GETSET",
            "SET",
            "SETEX",
            "PSETEX",
            "RESTORE",
            "RESTORE-ASKING",
            "MSETNX",
            "CMS.MERGE");

    private final Databases databases;
    private final Predicate<SourceKey> imported;
    private final LargeKeys large;
    private final CommandKeys keys;
    private final List<Replay> replays = new ArrayList<>();
    private final Set<SourceKey> reread = new LinkedHashSet<>();
    private int database;
    private long position;
    private long lastWrite = -1;
    private boolean allTouched;
    private boolean functionsTouched;

    /**
     * Creates an empty batch.
     *
     * @param imported selects the keys that are imported from this server
     * @param database the database that the first command applies to
     */
    ChangeBatch(Databases databases, Predicate<SourceKey> imported, LargeKeys large, CommandKeys keys, int database) {
        this.databases = databases;
        this.imported = imported;
        this.large = large;
        this.keys = keys;
        this.database = database;
    }

    void add(StreamCommand command) throws IOException, InterruptedException {
        position = command.position();
        if (interpret(command)) {
            lastWrite = position;
        }
    }

    /** Returns whether the command changes any data. */
    private boolean interpret(StreamCommand command) throws IOException, InterruptedException {
        String name = command.name();
        List<byte[]> words = command.words();
        if (NO_DATA_CHANGE.contains(name)) {
            return false;
        }
        if (KeyCommands.runsScript(name)) {
            throw new IOException(
                    "the source replicates scripts instead of their writes, so the import cannot determine which keys they change."
                            + " Run `CONFIG SET lua-replicate-commands yes` on the source, or stop the clients that run scripts");
        }
        switch (name) {
            case "SELECT" -> database = Integer.parseInt(command.text(1));
            case "FUNCTION" -> functionsTouched = true;
            case "DEL", "UNLINK" -> {
                for (byte[] key : words.subList(1, words.size())) {
                    defined(List.of(UNLINK, key));
                }
            }
            case "MSET" -> {
                for (int i = 1; i + 1 < words.size(); i += 2) {
                    defined(List.of(SET, words.get(i), words.get(i + 1)));
                }
            }
            case "MOVE" -> {
                touched(words.get(1));
                touchedIn(Integer.parseInt(command.text(2)), words.get(1));
            }
            case "COPY" -> copy(command);
            case "XGROUP" -> changed(words, 2);
            case "RPOPLPUSH" -> moved(words.get(1), false, words.get(2), true);
            case "LMOVE" -> moved(words.get(1), isLeft(command, 3), words.get(2), isLeft(command, 4));
            case "SMOVE" -> {
                changed(List.of(SREM, words.get(1), words.get(3)), 1);
                changed(List.of(SADD, words.get(2), words.get(3)), 1);
            }
            default -> write(name, command);
        }
        return !name.equals("SELECT");
    }

    /** Interprets {@code COPY source destination [DB number] [REPLACE]}. The server uses the last DB option. */
    private void copy(StreamCommand command) throws IOException {
        for (int i = command.length() - 2; i > 2; i--) {
            if (command.text(i).equals("DB")) {
                touchedIn(Integer.parseInt(command.text(i + 1)), command.words().get(2));
                return;
            }
        }
        touched(command.words().get(2));
    }

    private static boolean isLeft(StreamCommand command, int index) {
        return command.text(index).equals("LEFT");
    }

    private void write(String name, StreamCommand command) throws IOException, InterruptedException {
        if (isWholeValue(name, command)) {
            defined(command.words());
            return;
        }
        List<Integer> indexes = keys.indexes(command);
        if (FLUSH_COMMANDS.contains(name) || (indexes.isEmpty() && isFlush(name, command))) {
            allTouched = true;
            // Copying all keys may miss a key that is recreated meanwhile. Its commands must not be replayed on its
            // former value.
            large.clear();
        } else if (indexes.size() == 1 && !NOT_REPLAYABLE.contains(name)) {
            changed(command.words(), indexes.get(0));
        } else {
            List<byte[]> candidates = indexes.isEmpty()
                    ? possibleKeys(name, command)
                    : indexes.stream().map(command.words()::get).toList();
            // Reading a large key unnecessarily would be expensive.
            boolean narrows = candidates.size() > 1
                    && candidates.stream().anyMatch(word -> large.contains(new SourceKey(database, word)));
            List<byte[]> written = narrows ? keys.writtenKeys(command) : List.of();
            for (byte[] key : written.isEmpty() ? candidates : written) {
                touched(key);
            }
        }
    }

    /** Returns whether the command may flush keys. This also recognizes a renamed FLUSHALL. */
    private static boolean isFlush(String name, StreamCommand command) {
        return command.length() == 1
                || (command.length() == 2 && FLUSH_MODES.contains(command.text(1)))
                || (name.equals("CLUSTER") && command.text(1).equals("FLUSHSLOT"));
    }

    private static List<byte[]> possibleKeys(String name, StreamCommand command) {
        List<byte[]> words = command.words();
        return IntStream.range(1, words.size())
                .filter(i -> KeyCommands.mayBeKey(name, i, words.get(i).length))
                .mapToObj(words::get)
                .toList();
    }

    private static boolean isWholeValue(String name, StreamCommand command) {
        return name.equals("SET")
                && (command.length() == 3 || (command.length() == 5 && ABSOLUTE_TTL_OPTIONS.contains(command.text(3))));
    }

    /** Returns whether the current command has to be applied to this key. */
    private boolean appliesTo(SourceKey key) throws IOException {
        return databases.includes(key.database())
                && imported.test(key)
                && large.relation(key, position) != LargeKeys.Relation.CONTAINED;
    }

    private boolean isReplayable(SourceKey key) {
        return large.relation(key, position) == LargeKeys.Relation.NEXT;
    }

    private void readAgain(SourceKey key) {
        if (!large.invalidate(key)) {
            reread.add(key);
        }
    }

    /** The command sets the key's whole value, regardless of the previous value. The key is its first argument. */
    private void defined(List<byte[]> command) throws IOException {
        SourceKey key = new SourceKey(database, command.get(1));
        if (appliesTo(key)) {
            large.onCopy(key, Replay.bytesOf(command), command.size() == SET_WITH_TTL, position, 0);
            replays.add(new Replay(key, command, 1, large.contains(key), false, Optional.empty()));
        }
    }

    /** The command changes the value of the key at this index. */
    private void changed(List<byte[]> command, int keyIndex) throws IOException {
        SourceKey key = new SourceKey(database, command.get(keyIndex));
        if (!appliesTo(key)) {
            return;
        }
        if (!isReplayable(key)) {
            readAgain(key);
            return;
        }
        String name = Replay.nameOf(command);
        if (name.equals("PERSIST") || name.equals("PEXPIREAT") || name.equals("EXPIREAT")) {
            large.setExpires(key, !name.equals("PERSIST"));
        }
        replays.add(replay(key, command, keyIndex));
    }

    private Replay replay(SourceKey key, List<byte[]> command, int keyIndex) {
        return new Replay(key, command, keyIndex, true, large.expires(key), Optional.empty());
    }

    /**
     * Replays a list move as a pop and a push, because the two lists may be on different shards. The stream does not
     * name the element, so it is taken from the cluster's reply to the pop.
     */
    private void moved(byte[] from, boolean fromLeft, byte[] to, boolean toLeft) throws IOException {
        SourceKey origin = new SourceKey(database, from);
        SourceKey destination = new SourceKey(database, to);
        List<byte[]> pop = List.of(RespWriter.bytes(fromLeft ? "LPOP" : "RPOP"), from);
        if (isReplayable(origin) && isReplayable(destination)) {
            List<byte[]> push = List.of(RespWriter.bytes(toLeft ? "LPUSH" : "RPUSH"), to);
            replays.add(
                    new Replay(origin, pop, 1, true, large.expires(origin), Optional.of(replay(destination, push, 1))));
            return;
        }
        if (large.contains(destination)) {
            large.pin(origin);
        }
        changed(pop, 1);
        touched(to);
    }

    /** An argument may be a key that has changed. */
    private void touched(byte[] word) throws IOException {
        readAgainIfImported(new SourceKey(database, word));
    }

    /** A key has changed in a database that need not be the selected one. */
    private void touchedIn(int other, byte[] key) throws IOException {
        if (databases.isImported(other)) {
            readAgainIfImported(new SourceKey(other, key));
        }
    }

    private void readAgainIfImported(SourceKey key) throws IOException {
        if (appliesTo(key)) {
            readAgain(key);
        }
    }

    /** Returns the commands to replay, without those for small keys that are read again anyway. */
    List<Replay> replays() {
        return replays.stream()
                .filter(each -> each.tracked() || !reread.contains(each.key()))
                .toList();
    }

    Set<SourceKey> reread() {
        return reread;
    }

    /** Returns the offset after the last command that changed data, or -1 if there was none. */
    long lastWrite() {
        return lastWrite;
    }

    boolean hasTouchedAll() {
        return allTouched;
    }

    boolean hasTouchedFunctions() {
        return functionsTouched;
    }

    /** Returns the database that the next command applies to. */
    int database() {
        return database;
    }
}
