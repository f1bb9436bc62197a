package io.slotkeeper.core.protocol;

/**
 * Builds the fencing tokens in commands and leases. An agent accepts only the highest token that it has seen.
 *
 * <p>Terms and epochs are comparable only within one coordinator group. A group that takes over nodes from another
 * group therefore starts a new generation, whose number is greater than all earlier ones. The generation forms the high
 * bits of the token, and the term or epoch forms the low bits:
 *
 * <pre>
 * token = generation * 2^30 + counter
 * </pre>
 *
 * <p>The generation is 0 for a group that has never taken nodes over, and always in release 0.1.0. Agents of every
 * release compare tokens as plain numbers, and need not know their structure.
 */
public final class FencingToken {
    /** Generations count seconds since 1970. One beyond this limit is forged, and following it could overflow the token. */
    public static final long GENERATION_LIMIT = 1L << 32;

    private static final int COUNTER_BITS = 30;

    private FencingToken() {}

    /** Returns the token for a term or an epoch of a generation. */
    public static long of(long generation, long counter) {
        return (generation << COUNTER_BITS) + counter;
    }

    /** Returns the generation of a token. */
    public static long generation(long token) {
        return token >> COUNTER_BITS;
    }

    /** Returns the term or the epoch of a token. */
    public static long counter(long token) {
        return token & (1L << COUNTER_BITS) - 1;
    }

    /** Formats a token for messages: {@code 4}, or {@code 4 (generation 1766237569)}. */
    public static String format(long token) {
        return generation(token) == 0
                ? Long.toString(token)
                : counter(token) + " (generation " + generation(token) + ")";
    }
}
