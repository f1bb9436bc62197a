package io.slotkeeper.agent.slots;

import java.util.List;
import java.util.regex.Pattern;

/** Finds the connections that servers use for server-side slot migration. */
final class MigrationLinks {
    /**
     * Valkey flags an import link with {@code i} and an export link with {@code E}. Before the flag is set, a link is
     * recognized by its handshake command. Later the last command does not identify a link, because it is whichever
     * command last wrote a key.
     */
    private static final Pattern LINK = Pattern.compile(" flags=[A-Za-z]*[iE]| cmd=cluster\\|syncslots ");

    private MigrationLinks() {}

    /** Returns the client IDs of the migration links in a reply to {@code CLIENT LIST}. */
    static List<String> clientIds(String clientList) {
        return clientList
                .lines()
                .filter(line -> line.startsWith("id=") && LINK.matcher(line).find())
                .map(line -> line.substring("id=".length(), line.indexOf(' ')))
                .toList();
    }
}
