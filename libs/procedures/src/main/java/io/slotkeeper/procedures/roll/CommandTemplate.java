package io.slotkeeper.procedures.roll;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The user's shell command, with {@link Placeholder}s.
 *
 * <p>Agents choose their own names, zones and addresses. Quoting would protect only against the first shell, and not
 * against the remote shell of {@code ssh} or a nested {@code sh -c}. A value therefore reaches the command only if it
 * is plain, and then needs no quotes.
 */
final class CommandTemplate {
    /** Matches a word in braces, unless it is a shell variable. It includes doubled braces, to refuse them. */
    private static final Pattern WORD_IN_BRACES = Pattern.compile("(?<![${])\\{+[A-Za-z][\\w-]*}");

    private final String text;

    /** A value of a node that the command can use, as {@code {host}} or as {@code $SLOTKEEPER_NODE_HOST}. */
    enum Placeholder {
        HOST(RollNode::host),
        PORT(RollNode::port),
        NAME(RollNode::name),
        ZONE(RollNode::zone),
        SHARD(RollNode::shard);

        /** One word that is not an option, and that no shell expands, however it is quoted or nested. */
        private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_:][A-Za-z0-9_:.-]*");

        private final Function<RollNode, String> reader;

        Placeholder(Function<RollNode, String> reader) {
            this.reader = reader;
        }

        String text() {
            return "{" + name().toLowerCase(Locale.ROOT) + "}";
        }

        /** The prefix keeps the variable from acting as a flag of a {@code slotkeeper} command, such as {@code --name}. */
        String variable() {
            return "SLOTKEEPER_NODE_" + name();
        }

        /** Returns the value, or "none", because an empty value would shift the arguments after it. */
        String of(RollNode node) {
            String value = reader.apply(node);
            return value.isEmpty() ? "none" : value;
        }

        boolean isPlainFor(RollNode node) {
            return PLAIN.matcher(of(node)).matches();
        }

        /** Returns whether all nodes of a host have the same value. */
        boolean describesHost() {
            return this == HOST || this == ZONE;
        }
    }

    CommandTemplate(String text) {
        check(text);
        this.text = text;
    }

    /** Throws {@link CommandFailure} if the command is blank or has an unknown placeholder. */
    static void check(String text) {
        if (text.isBlank()) {
            throw new CommandFailure(ExitCode.USAGE, "--exec is empty. Give the command that restarts one node.");
        }
        WORD_IN_BRACES.matcher(text).results().forEach(match -> placeholder(match.group()));
    }

    private static Placeholder placeholder(String word) {
        return Arrays.stream(Placeholder.values())
                .filter(placeholder -> placeholder.text().equals(word))
                .findFirst()
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.USAGE,
                        "--exec has the unknown placeholder " + word + ". Use {host}, {port}, {name}, {zone} or"
                                + " {shard}. If the braces belong to the command, put a space after the opening one."));
    }

    /** Returns the values that the command names, as placeholders or as variables. */
    List<Placeholder> used() {
        return Arrays.stream(Placeholder.values())
                .filter(placeholder -> text.contains(placeholder.variable())
                        || WORD_IN_BRACES
                                .matcher(text)
                                .results()
                                .anyMatch(match -> match.group().equals(placeholder.text())))
                .toList();
    }

    /** Throws {@link CommandFailure} if a value that the command names is not plain for this node. */
    void checkValues(RollNode node) {
        for (Placeholder placeholder : used()) {
            if (!placeholder.isPlainFor(node)) {
                throw CommandFailure.failed(
                        "The " + placeholder.text() + " of " + node.label() + " is '" + placeholder.of(node)
                                + "', which a shell could misread. A value may have only letters, digits and _ : . -"
                                + " and must not start with . or -. Change it, or use another placeholder.");
            }
        }
    }

    /** Returns the command for a node, after {@link #checkValues}. */
    String render(RollNode node) {
        checkValues(node);
        return WORD_IN_BRACES
                .matcher(text)
                .replaceAll(match ->
                        Matcher.quoteReplacement(placeholder(match.group()).of(node)));
    }

    /** Returns the command's environment: the node's plain values, and none of Slotkeeper's settings or secrets. */
    static Map<String, String> environment(Map<String, String> inherited, RollNode node, boolean perHost) {
        Map<String, String> environment = new HashMap<>(inherited);
        environment.keySet().removeIf(name -> name.startsWith("SLOTKEEPER_"));
        Arrays.stream(Placeholder.values())
                .filter(placeholder -> placeholder.isPlainFor(node) && (!perHost || placeholder.describesHost()))
                .forEach(placeholder -> environment.put(placeholder.variable(), placeholder.of(node)));
        return environment;
    }
}
