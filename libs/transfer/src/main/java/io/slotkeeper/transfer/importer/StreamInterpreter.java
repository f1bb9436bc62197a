package io.slotkeeper.transfer.importer;

import io.slotkeeper.resp.KeyCommands;
import io.slotkeeper.resp.RespWriter;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Classifies a command of the replication stream by its effect on keys.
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
final class StreamInterpreter {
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

    private StreamInterpreter() {}

    /** Receives the effects of a command, in order. */
    interface Listener {
        /** The following commands apply to this database. */
        void selected(int database);

        /** The command sets the key's whole value, regardless of the previous value. The key is its first argument. */
        void defined(List<byte[]> command) throws IOException;

        /** The command changes the value of the key at this index. */
        void changed(List<byte[]> command, int keyIndex) throws IOException;

        /** An element moves from an end of one list to an end of another. */
        void moved(byte[] from, boolean fromLeft, byte[] to, boolean toLeft) throws IOException;

        /** An argument may be a key that has changed. */
        void touched(byte[] word) throws IOException;

        /** A key has changed in a database that need not be the selected one. */
        void touchedIn(int database, byte[] key) throws IOException;

        /** All keys may have changed. */
        void allTouched();

        /** The function libraries may have changed. */
        void functionsTouched();

        /** Returns whether the key is large, so that reading it unnecessarily would be expensive. */
        boolean isLarge(byte[] word);
    }

    /** Returns whether the command changes any data. */
    static boolean interpret(StreamCommand command, CommandKeys keys, Listener listener)
            throws IOException, InterruptedException {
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
            case "SELECT" -> listener.selected(Integer.parseInt(command.text(1)));
            case "FUNCTION" -> listener.functionsTouched();
            case "DEL", "UNLINK" -> {
                for (byte[] key : words.subList(1, words.size())) {
                    listener.defined(List.of(UNLINK, key));
                }
            }
            case "MSET" -> {
                for (int i = 1; i + 1 < words.size(); i += 2) {
                    listener.defined(List.of(SET, words.get(i), words.get(i + 1)));
                }
            }
            case "MOVE" -> {
                listener.touched(words.get(1));
                listener.touchedIn(Integer.parseInt(command.text(2)), words.get(1));
            }
            case "COPY" -> copy(command, listener);
            case "XGROUP" -> listener.changed(words, 2);
            case "RPOPLPUSH" -> listener.moved(words.get(1), false, words.get(2), true);
            case "LMOVE" -> listener.moved(words.get(1), isLeft(command, 3), words.get(2), isLeft(command, 4));
            case "SMOVE" -> {
                listener.changed(List.of(SREM, words.get(1), words.get(3)), 1);
                listener.changed(List.of(SADD, words.get(2), words.get(3)), 1);
            }
            default -> write(name, command, keys, listener);
        }
        return !name.equals("SELECT");
    }

    /** Interprets {@code COPY source destination [DB number] [REPLACE]}. The server uses the last DB option. */
    private static void copy(StreamCommand command, Listener listener) throws IOException {
        for (int i = command.length() - 2; i > 2; i--) {
            if (command.text(i).equals("DB")) {
                listener.touchedIn(
                        Integer.parseInt(command.text(i + 1)), command.words().get(2));
                return;
            }
        }
        listener.touched(command.words().get(2));
    }

    private static boolean isLeft(StreamCommand command, int index) {
        return command.text(index).equals("LEFT");
    }

    private static void write(String name, StreamCommand command, CommandKeys keys, Listener listener)
            throws IOException, InterruptedException {
        if (isWholeValue(name, command)) {
            listener.defined(command.words());
            return;
        }
        List<Integer> indexes = keys.indexes(command);
        if (FLUSH_COMMANDS.contains(name) || (indexes.isEmpty() && isFlush(name, command))) {
            listener.allTouched();
        } else if (indexes.size() == 1 && !NOT_REPLAYABLE.contains(name)) {
            listener.changed(command.words(), indexes.get(0));
        } else {
            List<byte[]> candidates = indexes.isEmpty()
                    ? possibleKeys(name, command)
                    : indexes.stream().map(command.words()::get).toList();
            boolean narrows = candidates.size() > 1 && candidates.stream().anyMatch(listener::isLarge);
            List<byte[]> written = narrows ? keys.writtenKeys(command) : List.of();
            for (byte[] key : written.isEmpty() ? candidates : written) {
                listener.touched(key);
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
}
