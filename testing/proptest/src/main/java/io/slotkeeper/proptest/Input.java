package io.slotkeeper.proptest;

import java.util.Arrays;
import java.util.Collection;
import java.util.stream.Collectors;

/** The input of one try. It records every value that is drawn, for the failure message. Not thread-safe. */
public final class Input {
    private final Source source;
    private final StringBuilder drawn = new StringBuilder();

    /** Ends a try whose input does not meet an assumption. */
    static final class Discarded extends RuntimeException {
        Discarded() {
            super("the input does not meet an assumption");
        }
    }

    Input(Source source) {
        this.source = source;
    }

    /** Generates a value. A failure message shows it under the given name. */
    public <T> T draw(String name, Generator<T> generator) {
        T value = generator.generate(source);
        // Format the value now, because the test may modify it.
        drawn.append("  ").append(name).append(" = ").append(format(value)).append('\n');
        return value;
    }

    /** Discards this try unless the condition holds. */
    public void assume(boolean condition) {
        if (!condition) {
            throw new Discarded();
        }
    }

    String describe() {
        return drawn.toString();
    }

    private static String format(Object value) {
        if (value instanceof byte[] bytes) {
            return Arrays.toString(bytes);
        }
        if (value instanceof Collection<?> elements) {
            return elements.stream().map(Input::format).collect(Collectors.joining(", ", "[", "]"));
        }
        if (value instanceof String text) {
            return text.chars().mapToObj(Input::escape).collect(Collectors.joining("", "\"", "\""));
        }
        return String.valueOf(value);
    }

    /** Escapes a character so that the string can be pasted into a test as a Java literal. */
    private static String escape(int c) {
        if (c < ' ' || c == '"' || c == '\\') {
            return String.format("\\%03o", c);
        }
        return c <= '~' ? Character.toString(c) : String.format("\\u%04x", c);
    }
}
