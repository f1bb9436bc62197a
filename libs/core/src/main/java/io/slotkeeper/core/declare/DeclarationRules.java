package io.slotkeeper.core.declare;

import io.slotkeeper.core.protocol.Declared;
import java.util.Optional;

/** The checks of a declaration that need no answer from a node. Names include their kind. Stateless. */
public final class DeclarationRules {
    /** How many users, settings and libraries can be declared in total. */
    public static final int MAX_DECLARATIONS = 500;

    /** The user names that can be declared, as a regular expression. */
    public static final String USER_NAME = "[A-Za-z0-9_.@:-]{1,64}";

    private DeclarationRules() {}

    /** Why the name cannot be declared. */
    static Optional<String> nameComplaint(String full, Declared declared) {
        String name = full.substring(full.indexOf(':') + 1);
        boolean user = full.startsWith(Declared.USER);
        boolean function = full.startsWith(Declared.FUNCTION);
        if (!name.matches(function ? "\\w{1,64}" : user ? USER_NAME : "[a-z0-9-]{1,64}")) {
            return Optional.of("'" + name + "' is no name of "
                    + (function ? "a library: use letters, digits and _" : user ? "a user" : "a setting")
                    + (function ? "" : ": use letters, digits and -"));
        }
        if (declared.values().size() >= MAX_DECLARATIONS && declared.value(full).isEmpty()) {
            return Optional.of(
                    MAX_DECLARATIONS + " users, settings and libraries are declared already; no more can be");
        }
        return Optional.empty();
    }

    /** Why the value cannot be declared. */
    static Optional<String> valueComplaint(String full, String value, Declared declared) {
        String name = full.substring(full.indexOf(':') + 1);
        if (full.startsWith(Declared.USER)) {
            return UserRules.complaint(value);
        }
        if (full.startsWith(Declared.FUNCTION)) {
            return FunctionRules.complaint(name, value, declared);
        }
        return SettingRules.why(name).map(why -> "the setting " + name + " cannot be declared: " + why);
    }
}
