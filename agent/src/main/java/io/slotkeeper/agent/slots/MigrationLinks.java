package io.slotkeeper.agent.slots;

import java.util.List;
import java.util.regex.Pattern;

/** Finds the connections over which servers migrate slots by themselves. */
final class MigrationLinks {
    /**
     * Valkey flags an import with {@code i} and an export with {@code E}. The last command is no sign of them: while keys arrive, it is the one that
     * wrote a key. Before its flag is set, a link is known by its handshake.
     */
    private static final Pattern LINK = Pattern.compile(" flags=[A-Za-z]*[iE]| cmd=cluster\\|syncslots ");

    private MigrationLinks() {}

    /** Their client ids in a reply to {@code CLIENT LIST}. */
    static List<String> clientIds(String clientList) {
        return clientList
                .lines()
                .filter(line -> line.startsWith("id=") && LINK.matcher(line).find())
                .map(line -> line.substring("id=".length(), line.indexOf(' ')))
                .toList();
    }
}
