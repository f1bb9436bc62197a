package io.slotkeeper.cli.importer;

import io.slotkeeper.core.resp.KeyCommands;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;

/**
 * What a command of the replication stream does.
 *
 * <pre>
 * DEL, UNLINK, MSET, SET with a fixed time   the value is what the command says
 * others with one key                        the value changes by what the command says
 * any other                                  every word may be a key whose value has changed
 * without words, or FLUSHALL and the like    everything may have changed
 * a script                                   nobody knows: the import ends
 * </pre>
 *
 * <p>So no list of commands has to be complete: a word that is taken for a key costs one look at a key that does not exist.
 */
final class StreamMeaning {
    private static final byte[] SET = "SET".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] UNLINK = "UNLINK".getBytes(StandardCharsets.US_ASCII);

    /** Its key stands behind a subcommand. Newer servers replicate it for each read of a consumer group. */
    private static final String XGROUP = "XGROUP";

    private static final Set<String> HARMLESS =
            Set.of("PING", "MULTI", "EXEC", "REPLCONF", "PUBLISH", "SPUBLISH", "SCRIPT", "ACL", "CONFIG");
    private static final Set<String> WHOLE_DATA_SET = Set.of("FLUSHALL", "FLUSHDB", "SWAPDB");
    private static final Set<String> HOW = Set.of("ASYNC", "SYNC");
    private static final Set<String> FIXED_TIME = Set.of("PXAT", "EXAT");
    /** Their second key is in another database. */
    private static final Set<String> ACROSS = Set.of("MOVE", "COPY");

    private StreamMeaning() {}

    /** Hears what a command does, in its order. */
    interface Listener {
        /** The commands after it are for this database. */
        void selected(int database);

        /** A key has the value that this command gives it, whatever it was before. */
        void defined(byte[] key, List<byte[]> command) throws IOException;

        /** The value of a key changes as this command says. */
        void changed(byte[] key, List<byte[]> command) throws IOException;

        /**
         * A word may be a key that has changed.
         *
         * @param everywhere in all databases
         */
        void touched(byte[] word, boolean everywhere) throws IOException;

        /** All keys may have changed. */
        void allTouched();

        /** So may the libraries of functions. */
        void functionsTouched();
    }

    static void tell(StreamCommand command, Listener listener) throws IOException {
        String name = command.name();
        List<byte[]> words = command.words();
        if (HARMLESS.contains(name)) {
            return;
        }
        if (KeyCommands.runsScript(name)) {
            throw new IOException(
                    "the source replicates scripts in place of their writes, so it does not say which keys they change."
                            + " Tell it `CONFIG SET lua-replicate-commands yes`, or stop whoever runs them");
        }
        switch (name) {
            case "SELECT" -> listener.selected(Integer.parseInt(command.text(1)));
            case "FUNCTION" -> listener.functionsTouched();
            case "DEL", "UNLINK" -> {
                for (byte[] key : words.subList(1, words.size())) {
                    listener.defined(key, List.of(UNLINK, key));
                }
            }
            case XGROUP -> listener.changed(words.get(2), words);
            case "MSET" -> {
                for (int i = 1; i + 1 < words.size(); i += 2) {
                    listener.defined(words.get(i), List.of(SET, words.get(i), words.get(i + 1)));
                }
            }
            default -> write(name, command, listener);
        }
    }

    private static void write(String name, StreamCommand command, Listener listener) throws IOException {
        List<byte[]> words = command.words();
        boolean bare = words.size() == 1 || (words.size() == 2 && HOW.contains(command.text(1)));
        boolean flushesSlot = name.equals("CLUSTER") && !bare && command.text(1).equals("FLUSHSLOT");
        if (WHOLE_DATA_SET.contains(name) || flushesSlot || (bare && !KeyCommands.hasOneKey(name))) {
            listener.allTouched();
        } else if (isWholeValue(name, command)) {
            listener.defined(words.get(1), words);
        } else if (KeyCommands.hasOneKey(name)) {
            listener.changed(words.get(1), words);
        } else {
            for (int i = 1; i < words.size(); i++) {
                if (KeyCommands.mayBeKey(name, i, words.get(i).length)) {
                    listener.touched(words.get(i), ACROSS.contains(name));
                }
            }
        }
    }

    private static boolean isWholeValue(String name, StreamCommand command) {
        return name.equals("SET")
                && (command.length() == 3 || (command.length() == 5 && FIXED_TIME.contains(command.text(3))));
    }

    /** The same command for another name of its key. */
    static byte[][] renamed(List<byte[]> command, byte[] name) {
        byte[][] words = command.toArray(new byte[0][]);
        boolean group = XGROUP.equalsIgnoreCase(new String(words[0], StandardCharsets.US_ASCII));
        words[group ? 2 : 1] = name;
        return words;
    }
}
