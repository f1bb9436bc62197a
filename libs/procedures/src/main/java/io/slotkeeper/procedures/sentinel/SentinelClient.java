package io.slotkeeper.procedures.sentinel;

import java.util.Arrays;
import java.util.List;

/**
 * A connection of an application to a Sentinel.
 *
 * @param address the client's address
 * @param name the name that the client has set; may be empty
 * @param library the client library, which Redis 7.2 and later report; may be empty
 * @param sentinel the address of the Sentinel
 */
record SentinelClient(String address, String name, String library, String sentinel) {
    /** Returns the connections in a {@code CLIENT LIST} reply, except those of Sentinels and of this command. */
    static List<SentinelClient> parse(String clientList, String sentinel) {
        return clientList
                .lines()
                .filter(line -> !line.isBlank())
                .map(line ->
                        new SentinelClient(field(line, "addr"), field(line, "name"), field(line, "lib-name"), sentinel))
                .filter(client -> !client.name.equals(CommandEndpoint.CLIENT_NAME)
                        && !client.name.matches("sentinel-\\p{XDigit}{8}-(cmd|pubsub)"))
                .toList();
    }

    private static String field(String line, String name) {
        return Arrays.stream(line.split(" ", -1))
                .filter(field -> field.startsWith(name + "="))
                .map(field -> CommandEndpoint.printable(field.substring(name.length() + 1)))
                .findFirst()
                .orElse("");
    }
}
