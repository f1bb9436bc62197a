package io.slotkeeper.coordinator.topology.emulation;

/**
 * Matches the glob patterns of Redis: {@code *}, {@code ?}, classes such as {@code [a-c]} and {@code [^a]}, and
 * backslash escapes. The time is at most proportional to the product of the two lengths. Stateless.
 */
final class Glob {
    private static final int MISMATCH = -1;

    private Glob() {}

    /** Only the latest star is ever retried, because it can match everything that an earlier star could. */
    static boolean matches(String pattern, String text) {
        int at = 0;
        int position = 0;
        int afterStar = MISMATCH;
        int starEnd = 0;
        while (position < text.length()) {
            if (at < pattern.length() && pattern.charAt(at) == '*') {
                afterStar = ++at;
                starEnd = position;
                continue;
            }
            at = at < pattern.length() ? matchOne(pattern, at, text.charAt(position++)) : MISMATCH;
            if (at == MISMATCH) {
                if (afterStar == MISMATCH) {
                    return false;
                }
                at = afterStar;
                position = ++starEnd;
            }
        }
        return pattern.chars().skip(at).allMatch(rest -> rest == '*');
    }

    /** Returns the position after the element that starts at {@code at}, if that element matches the character. */
    private static int matchOne(String pattern, int at, char c) {
        char first = pattern.charAt(at);
        if (first == '[') {
            return matchClass(pattern, at + 1, c);
        }
        if (first == '\\' && at + 1 < pattern.length()) {
            return pattern.charAt(at + 1) == c ? at + 2 : MISMATCH;
        }
        return first == '?' || first == c ? at + 1 : MISMATCH;
    }

    private static int matchClass(String pattern, int from, char c) {
        boolean negated = pattern.startsWith("^", from);
        boolean found = false;
        int at = negated ? from + 1 : from;
        while (at < pattern.length() && pattern.charAt(at) != ']') {
            if (pattern.charAt(at) == '\\' && at + 1 < pattern.length()) {
                at++;
            }
            char one = pattern.charAt(at);
            boolean range = at + 2 < pattern.length() && pattern.charAt(at + 1) == '-';
            char other = range ? pattern.charAt(at + 2) : one;
            found |= Math.min(one, other) <= c && c <= Math.max(one, other);
            at += range ? 3 : 1;
        }
        return found != negated ? Math.min(at + 1, pattern.length()) : MISMATCH;
    }
}
