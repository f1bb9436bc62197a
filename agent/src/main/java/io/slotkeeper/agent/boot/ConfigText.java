package io.slotkeeper.agent.boot;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The directives of a redis.conf, parsed as the server does: names are case-insensitive, and the last line for a name
 * wins. Values are in lower case and without quotes. Immutable.
 *
 * @param text the file's bytes, decoded as ISO 8859-1
 * @param includes returns the text of the included files that match a pattern
 */
record ConfigText(String text, UnaryOperator<String> includes) {
    private static final int MAX_INCLUDE_DEPTH = 8;

    private record Directive(String name, String argument) {
        static Optional<Directive> of(String line) {
            String[] words =
                    line.replaceFirst("^\u00ef\u00bb\u00bf", "").strip().split("\\s+", 2);
            return words.length < 2 || words[0].startsWith("#")
                    ? Optional.empty()
                    : Optional.of(new Directive(
                            words[0].toLowerCase(Locale.ROOT).replace("slave", "replica"),
                            words[1].replaceAll("[\"']", "")));
        }

        String value() {
            return argument.toLowerCase(Locale.ROOT).replaceAll("\\s+", " ");
        }
    }

    /** Returns the value that the server would start with. */
    Optional<String> value(String name) {
        return values(name).stream().reduce((earlier, later) -> later);
    }

    List<String> values(String name) {
        return directives(text, 0)
                .filter(directive -> directive.name.equals(name))
                .map(Directive::value)
                .toList();
    }

    private Stream<Directive> directives(String part, int depth) {
        return part.lines()
                .flatMap(line -> Directive.of(line).stream())
                .flatMap(directive -> directive.name.equals("include") && depth < MAX_INCLUDE_DEPTH
                        ? directives(includes.apply(directive.argument), depth + 1)
                        : Stream.of(directive));
    }

    /** Returns a copy without the lines whose name and value match. Included files keep theirs. */
    ConfigText without(BiPredicate<String, String> matches) {
        return withText(Stream.of(text.split("(?<=\n)"))
                .filter(line -> Directive.of(line)
                        .filter(directive -> matches.test(directive.name, directive.value()))
                        .isEmpty())
                .collect(Collectors.joining()));
    }

    ConfigText withLine(String line) {
        return withText(text + (text.isEmpty() || text.endsWith("\n") ? "" : "\n") + line + "\n");
    }

    ConfigText withText(String other) {
        return new ConfigText(other, includes);
    }

    /** The text may contain passwords. */
    @Override
    public String toString() {
        return "ConfigText[" + text.length() + " bytes]";
    }
}
