package io.slotkeeper.core.declare;

import io.slotkeeper.core.protocol.Declared;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Validates managed users, settings and function libraries without querying a node. Names include their kind prefix.
 */
public final class DeclarationRules {
    /** The maximum total number of managed users, settings and libraries. */
    public static final int MAX_DECLARATIONS = 500;

    /** The regular expression for the names of managed users. */
    public static final String USER_NAME = "[A-Za-z0-9_.@:-]{1,64}";

    private static final Pattern FIRST_LINE = Pattern.compile("#!\\S+(?:\\s+\\S+)*?\\s+name=(\\w+)\\b.*");
    /** The library in which agents record the replication history. */
    private static final String RESERVED_LIBRARY = "slotkeeper";
    /**
     * The maximum length of one library, in characters. Sizes are limited because each change sends all libraries to
     * every node.
     */
    private static final int MAX_LIBRARY_LENGTH = 32_000;

    private static final int MAX_TOTAL_LENGTH = 500_000;

    private DeclarationRules() {}

    /** Returns why the name cannot be managed; empty if it can. */
    static Optional<String> nameError(String qualifiedName, Declared declared) {
        String name = qualifiedName.substring(qualifiedName.indexOf(':') + 1);
        boolean user = qualifiedName.startsWith(Declared.USER);
        boolean function = qualifiedName.startsWith(Declared.FUNCTION);
        if (!name.matches(function ? "\\w{1,64}" : user ? USER_NAME : "[a-z0-9-]{1,64}")) {
            return Optional.of("'" + name + "' is not a valid "
                    + (function
                            ? "library name: use 1 to 64 letters, digits and _"
                            : user
                                    ? "user name: use 1 to 64 letters, digits and _ . @ : -"
                                    : "setting name: use 1 to 64 lower-case letters, digits and -"));
        }
        if (declared.values().size() >= MAX_DECLARATIONS
                && declared.value(qualifiedName).isEmpty()) {
            return Optional.of(
                    "the limit of " + MAX_DECLARATIONS + " managed users, settings and libraries is reached");
        }
        return Optional.empty();
    }

    /** Returns why the value cannot be managed; empty if it can. */
    static Optional<String> valueError(String qualifiedName, String value, Declared declared) {
        String name = qualifiedName.substring(qualifiedName.indexOf(':') + 1);
        if (qualifiedName.startsWith(Declared.USER)) {
            return UserRules.validationError(value);
        }
        if (qualifiedName.startsWith(Declared.FUNCTION)) {
            return libraryError(name, value, declared);
        }
        return SettingRules.refusalReason(name)
                .or(() -> value.isEmpty()
                        ? Optional.empty()
                        : SettingRules.aliasConflict(name, value, declared.of(Declared.SETTING)))
                .map(reason -> "the setting " + name + " cannot be managed: " + reason);
    }

    /** Returns what is wrong with the library; empty if only a server can judge it further. */
    private static Optional<String> libraryError(String name, String code, Declared current) {
        Matcher first = FIRST_LINE.matcher(code.lines().findFirst().orElse(""));
        if (!first.matches() || !first.group(1).equals(name)) {
            return Optional.of("the first line of the library must declare its name: #!lua name=" + name);
        }
        if (name.equals(RESERVED_LIBRARY)) {
            return Optional.of(
                    "the library name '" + RESERVED_LIBRARY + "' is reserved for the agents; choose another name");
        }
        if (code.length() > MAX_LIBRARY_LENGTH) {
            return Optional.of("the library has " + code.length() + " characters; the limit is " + MAX_LIBRARY_LENGTH);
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
