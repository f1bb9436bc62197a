package io.slotkeeper.transfer.importer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A command of the source that is replayed in the cluster.
 *
 * @param keyIndex the index of the key in the command
 * @param tracked whether {@link LargeKeys} relies on the command, so that it must be sent even if the key is read again
 *     afterwards
 * @param expires whether the key must have a TTL afterwards; a missing TTL means that the key expired in the cluster
 *     before the command arrived
 * @param push for a pop: the command that adds the popped element to another list, without that element
 */
record Replay(
        SourceKey key, List<byte[]> command, int keyIndex, boolean tracked, boolean expires, Optional<Replay> push) {
    /** Returns the command's name in upper case. */
    String name() {
        return nameOf(command);
    }

    static String nameOf(List<byte[]> command) {
        return new String(command.get(0), StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT);
    }

    long bytes() {
        return bytesOf(command);
    }

    static long bytesOf(List<byte[]> command) {
        long bytes = 0;
        for (byte[] word : command) {
            bytes += word.length;
        }
        return bytes;
    }

    /** Returns the command with the key replaced by its name in the cluster. */
    byte[][] renamed(byte[] name) {
        byte[][] words = command.toArray(new byte[0][]);
        words[keyIndex] = name;
        return words;
    }

    Replay withArgument(byte[] argument) {
        List<byte[]> longer = new ArrayList<>(command);
        longer.add(argument);
        return new Replay(key, longer, keyIndex, tracked, expires, push);
    }
}
