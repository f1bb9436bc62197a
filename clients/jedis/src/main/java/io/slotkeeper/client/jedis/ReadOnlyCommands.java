package io.slotkeeper.client.jedis;

import io.slotkeeper.client.CommandNames;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandFlagsRegistry.CommandFlag;
import redis.clients.jedis.StaticCommandFlagsRegistry;

/** Recognizes the commands that change nothing. An unknown command counts as a write. */
final class ReadOnlyCommands {

    /** Commands that change nothing but lack the read-only flag, which Redis gives only to commands that read data. */
    private static final Set<String> HARMLESS = Set.of("PING", "ECHO", "INFO", "TIME");

    private ReadOnlyCommands() {}

    static boolean contains(CommandArguments command) {
        String name = nameOf(command);
        // Jedis before 7.1 does not know the flags of commands.
        return HARMLESS.contains(name)
                || (JedisVersion.HAS_COMMAND_FLAGS ? Flags.isReadOnly(command) : CommandNames.READS.contains(name));
    }

    /** Returns the command's name in upper case. */
    static String nameOf(CommandArguments command) {
        return new String(command.getCommand().getRaw(), StandardCharsets.UTF_8).toUpperCase(Locale.ROOT);
    }

    /** Loads only with Jedis 7.1 and later. */
    private static final class Flags {
        static boolean isReadOnly(CommandArguments command) {
            return StaticCommandFlagsRegistry.registry().getFlags(command).contains(CommandFlag.READONLY);
        }
    }
}
