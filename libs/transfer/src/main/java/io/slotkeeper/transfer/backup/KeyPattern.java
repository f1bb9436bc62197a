package io.slotkeeper.transfer.backup;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A glob pattern in the syntax of {@code KEYS} and {@code SCAN}: {@code * ? [a-z] [^a]}. A backslash escapes the next
 * character.
 */
public final class KeyPattern {
    private final Pattern regex;

    /** Parses a pattern. Every string is a valid pattern. */
    public KeyPattern(String text) {
        // Keys are binary, so each byte is mapped to one character.
        this.regex = Pattern.compile(regex(latin(text.getBytes(StandardCharsets.UTF_8))), Pattern.DOTALL);
    }

    private static String latin(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** Returns whether a key name matches. */
    public boolean matches(byte[] key) {
        return regex.matcher(latin(key)).matches();
    }

    private static String regex(String text) {
        StringBuilder regex = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            int end = character == '[' ? text.indexOf(']', i + 1) : -1;
            if (character == '*') {
                // Collapse consecutive stars: they match the same keys, but would cause excessive backtracking.
                regex.append(text.startsWith("*", i + 1) ? "" : ".*");
            } else if (character == '?') {
                regex.append('.');
            } else if (end > i + 1) {
                regex.append(characterClass(text.substring(i + 1, end)));
                i = end;
            } else {
                i += character == '\\' && i + 1 < text.length() ? 1 : 0;
                regex.append(Pattern.quote(text.substring(i, i + 1)));
            }
        }
        return regex.toString();
    }

    private static String characterClass(String characters) {
        boolean negated = characters.startsWith("^") && characters.length() > 1;
        StringBuilder regex = new StringBuilder(negated ? "[^" : "[");
        for (int i = negated ? 1 : 0; i < characters.length(); i++) {
            int from = characters.charAt(i);
            i += characters.startsWith("-", i + 1) && i + 2 < characters.length() ? 2 : 0;
            int to = characters.charAt(i);
            regex.append(String.format(Locale.ROOT, "\\x%02x-\\x%02x", Math.min(from, to), Math.max(from, to)));
        }
        return regex.append(']').toString();
    }
}
