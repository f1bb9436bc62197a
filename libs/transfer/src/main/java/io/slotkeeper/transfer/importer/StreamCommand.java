package io.slotkeeper.transfer.importer;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/**
 * A command of the replication stream. Callers must not modify its arguments.
 *
 * @param position the replication offset at the end of the command
 */
record StreamCommand(List<byte[]> words, long position) {

    int length() {
        return words.size();
    }

    /** Returns the command name in upper case. */
    String name() {
        return text(0);
    }

    /** Returns an argument in upper case. */
    String text(int index) {
        return new String(words.get(index), StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT);
    }
}
