package io.slotkeeper.procedures.roll;

import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;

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
