package io.slotkeeper.agent.node;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The new names that {@code rename-command} has given to commands of the servers. They are secrets, so no message shows them.
 *
 * @param names the new names by original name in upper case
 */
public record RenamedCommands(Map<String, String> names) {
    public static final RenamedCommands NONE = new RenamedCommands(Map.of());

    public RenamedCommands {
        names = Map.copyOf(names);
    }

    /**
     * Parses entries of the form {@code NAME=NEW}.
     *
     * @throws IllegalArgumentException if an entry has another form, or a name occurs twice
     */
    public static RenamedCommands parse(List<String> entries) {
        Map<String, String> names = new HashMap<>();
        for (String entry : entries) {
            String[] parts = entry.strip().split("\\s*=\\s*", 2);
            if (parts.length != 2 || !parts[0].matches("[A-Za-z_-]+") || !parts[1].matches("[^\\s\"']+")) {
                throw new IllegalArgumentException(
                        "each rename-command must have the form NAME=NEW; a disabled command cannot be used");
            }
            String name = parts[0].toUpperCase(Locale.ROOT);
            if (names.put(name, parts[1]) != null) {
                throw new IllegalArgumentException("rename-command names " + name + " twice");
            }
        }
        return new RenamedCommands(names);
    }

    /** Returns the name under which the servers know a command. */
    public String of(String command) {
        return names.getOrDefault(command, command);
    }

    /** Replaces the new name of a command in the server's error for it. The server may have converted that name to upper case. */
    String redact(String command, String error) {
        return names.containsKey(command)
                ? error.replaceAll("(?i)(?<!\\w)" + Pattern.quote(names.get(command)) + "(?!\\w)", command)
                : error;
    }

    @Override
    public String toString() {
        return "RenamedCommands" + names.keySet();
    }
}
