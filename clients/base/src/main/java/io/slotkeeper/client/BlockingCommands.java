package io.slotkeeper.client;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Learns from {@code COMMAND INFO} which writes can block. The server is asked once about each write that {@link
 * CommandNames} cannot classify, such as a new, renamed or module command. Thread-safe.
 */
final class BlockingCommands {
    private static final int FLAGS = 2;
    private static final int CATEGORIES = 6;

    private final Map<String, Kind> answers = new ConcurrentHashMap<>();

    enum Kind {
        BLOCKING,
        NON_BLOCKING,
        NOT_ASKED,
        /** The server does not tell, because {@code COMMAND} is denied or renamed. */
        UNDISCLOSED
    }

    Kind kindOf(String command) {
        if (CommandNames.mayBlock(command)) {
            return Kind.BLOCKING;
        }
        String name = command.toUpperCase(Locale.ROOT);
        return CommandNames.NON_BLOCKING_WRITES.contains(name) || !CommandNames.isWrite(name)
                ? Kind.NON_BLOCKING
                : answers.getOrDefault(name, Kind.NOT_ASKED);
    }

    /** Records the reply to {@code COMMAND INFO} with these names. Anything but nested lists discloses nothing. */
    void onReply(List<String> names, Object reply) {
        for (int i = 0; i < names.size(); i++) {
            Object entry = reply instanceof List<?> entries && entries.size() == names.size() ? entries.get(i) : null;
            answers.put(names.get(i).toUpperCase(Locale.ROOT), kindIn(entry));
        }
    }

    /** Redis 6.2 has only the ACL category, and a module's command may have only the flag. */
    private static Kind kindIn(Object entry) {
        if (entry instanceof List<?> fields
                && fields.size() > CATEGORIES
                && fields.get(FLAGS) instanceof Collection<?> flags
                && fields.get(CATEGORIES) instanceof Collection<?> categories) {
            return has(flags, "blocking") || has(categories, "@blocking") ? Kind.BLOCKING : Kind.NON_BLOCKING;
        }
        return Kind.UNDISCLOSED;
    }

    private static boolean has(Collection<?> words, String wanted) {
        return words.stream()
                .map(word ->
                        word instanceof byte[] bytes ? new String(bytes, StandardCharsets.UTF_8) : String.valueOf(word))
                .anyMatch(wanted::equals);
    }
}
