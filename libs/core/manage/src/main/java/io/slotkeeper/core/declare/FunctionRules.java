package io.slotkeeper.core.declare;

import io.slotkeeper.core.protocol.Declared;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Validates a function library that is to be managed. */
final class FunctionRules {
    private static final Pattern FIRST_LINE = Pattern.compile("#!\\S+(?:\\s+\\S+)*?\\s+name=(\\w+)\\b.*");
    /** The library in which agents record the replication history. */
    private static final String RESERVED_NAME = "slotkeeper";
    /**
     * The maximum length of one library, in characters. Sizes are limited because each change sends all libraries to
     * every node.
     */
    private static final int MAX_LENGTH = 32_000;

    private static final int MAX_TOTAL_LENGTH = 500_000;

    private FunctionRules() {}

    /** Returns what is wrong with the library; empty if only a server can judge it further. */
    static Optional<String> validationError(String name, String code, Declared current) {
        Matcher first = FIRST_LINE.matcher(code.lines().findFirst().orElse(""));
        if (!first.matches() || !first.group(1).equals(name)) {
            return Optional.of("the first line of the library must declare its name: #!lua name=" + name);
        }
        if (name.equals(RESERVED_NAME)) {
            return Optional.of(
                    "the library name '" + RESERVED_NAME + "' is reserved for the agents; choose another name");
        }
        if (code.length() > MAX_LENGTH) {
            return Optional.of("the library has " + code.length() + " characters; the limit is " + MAX_LENGTH);
        }
        int totalLength =
                current.with(Declared.FUNCTION + name, Optional.of(code)).of(Declared.FUNCTION).values().stream()
                        .mapToInt(String::length)
                        .sum();
        return totalLength > MAX_TOTAL_LENGTH
                ? Optional.of("all libraries together would have " + totalLength + " characters; the limit is "
                        + MAX_TOTAL_LENGTH)
                : Optional.empty();
    }
}
