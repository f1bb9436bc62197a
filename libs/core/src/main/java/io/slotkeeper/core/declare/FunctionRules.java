package io.slotkeeper.core.declare;

import io.slotkeeper.core.protocol.Declared;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a library of functions has to be like, to be declared. Stateless. */
final class FunctionRules {
    private static final Pattern FIRST_LINE = Pattern.compile("#!\\S+(?:\\s+\\S+)*?\\s+name=(\\w+)\\b.*");
    /** Agents note in it where the data come from. */
    private static final String OWN = "slotkeeper";
    /** Each node gets all of them with every change. */
    private static final int LONGEST = 32_000;

    private static final int MOST = 500_000;

    private FunctionRules() {}

    /** What is wrong with it; absent when servers are to say. */
    static Optional<String> complaint(String name, String code, Declared present) {
        Matcher first = FIRST_LINE.matcher(code.lines().findFirst().orElse(""));
        if (!first.matches() || !first.group(1).equals(name)) {
            return Optional.of("the code of a library begins with its name: #!lua name=" + name);
        }
        if (name.equals(OWN)) {
            return Optional.of("agents have a library of the name '" + OWN + "' themselves; choose another one");
        }
        if (code.length() > LONGEST) {
            return Optional.of("the library has " + code.length() + " signs; at most " + LONGEST + " can be declared");
        }
        int all = present.with(Declared.FUNCTION + name, Optional.of(code)).of(Declared.FUNCTION).values().stream()
                .mapToInt(String::length)
                .sum();
        return all > MOST
                ? Optional.of(
                        "all libraries together would have " + all + " signs; at most " + MOST + " can be declared")
                : Optional.empty();
    }
}
