package io.slotkeeper.dist;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The help of one command, for manual pages and shell completion.
 *
 * @param name the command name without {@code slotkeeper}; some names have two words
 * @param text the description, one or more sentences
 */
record CommandHelp(String name, String text, List<Flag> flags, List<String> parameters) {
    /**
     * An option.
     *
     * @param names the long name such as {@code --config}, preceded by the short name if there is one
     * @param value the parameter label; empty for a boolean flag
     */
    record Flag(List<String> names, String value, String text) {
        boolean isFile() {
            return value.equals("FILE") || value.equals("DIR");
        }

        String longest() {
            return names.get(names.size() - 1);
        }
    }

    static List<CommandHelp> all(CommandLine root) {
        return root.getSubcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .filter(command -> !command.usageMessage().hidden())
                .map(CommandHelp::of)
                .toList();
    }

    private static CommandHelp of(CommandSpec command) {
        List<Flag> flags = command.options().stream()
                .filter(Predicate.not(OptionSpec::hidden))
                .map(option -> new Flag(
                        Stream.of(option.names())
                                .sorted(Comparator.comparingInt(String::length))
                                .toList(),
                        option.arity().max() == 0 ? "" : option.paramLabel(),
                        text(option.description(), option.defaultValue())))
                .toList();
        return new CommandHelp(
                command.name(),
                text(command.usageMessage().description(), ""),
                flags,
                command.positionalParameters().stream()
                        .map(parameter -> parameter.paramLabel())
                        .toList());
    }

    private static String text(String[] description, String defaultValue) {
        return String.join(" ", description)
                .replace("${DEFAULT-VALUE}", String.valueOf(defaultValue))
                .replace("%n", " ")
                .replace("%%", "%");
    }

    /** Returns the first sentence of the description. */
    String summary() {
        return firstSentence(text);
    }

    static String firstSentence(String text) {
        int end = text.indexOf(". ");
        return (end < 0 ? text : text.substring(0, end)).replaceFirst("\\.$", "");
    }

    /**
     * Returns the words that may follow the command name: its flags, and the second words of commands that start with
     * this name.
     */
    Stream<String> completions(List<CommandHelp> all) {
        return Stream.concat(
                all.stream()
                        .filter(other -> other.name.startsWith(name + " "))
                        .map(other -> other.name.split(" ", 2)[1]),
                flags.stream().map(Flag::longest));
    }
}
