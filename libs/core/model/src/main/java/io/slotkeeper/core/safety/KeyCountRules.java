package io.slotkeeper.core.safety;

import java.util.OptionalLong;

/**
 * Guesses the relation of a primary to another node when their data has no history marker, and their offsets do not decide.
 * Such servers run Redis 6.2, lack Lua, or deny functions to the agent. These are the only rules that count keys.
 *
 * <pre>
 * condition                                                                        the primary is
 * it was elected or verified, and the other does not have far more keys            AHEAD
 * it was elected or verified, otherwise                                            UNKNOWN
 * the other has far more keys                                                      BEHIND
 * the other has not synced since it started, and is the younger process            AHEAD
 * the other was connected until the restart, and the primary has accepted little   BEHIND
 * otherwise                                                                        UNKNOWN
 * </pre>
 */
public final class KeyCountRules {

    private static final long FAR_MORE_KEYS_FACTOR = 2;

    /** The most writes since the primary's start that are given up without asking the operator. */
    private static final long FEW_BYTES = 1 << 20;

    /** A primary without replicas counts no bytes, so its offset means something only while it is this young. */
    private static final long YOUNG_SECONDS = 60;

    /** A link that broke at most this long before the primary's start was broken by the exit of its predecessor. */
    private static final long RESTART_SECONDS = 15;

    /**
     * What the rules need to know about a server.
     *
     * @param writtenBytes how far its offset has advanced since its start
     * @param fenced whether it rejects writes
     * @param linkDownSeconds how long it has been disconnected; empty if it has not synced since its start
     */
    public record Server(
            long keys, long writtenBytes, boolean fenced, long uptimeSeconds, OptionalLong linkDownSeconds) {}

    private KeyCountRules() {}

    /** Compares a primary that was elected or verified. */
    public static Relation ofAuthoritative(Server primary, Server other) {
        return hasFarMoreKeys(other, primary) ? Relation.UNKNOWN : Relation.AHEAD;
    }

    /** Compares a primary that has restarted. */
    public static Relation ofRestarted(Server primary, Server other) {
        if (hasFarMoreKeys(other, primary)) {
            return Relation.BEHIND;
        }
        if (other.linkDownSeconds.isEmpty()) {
            // An older process may have been the primary, and may hold data that the current one lost in its restart.
            return other.uptimeSeconds > primary.uptimeSeconds ? Relation.UNKNOWN : Relation.AHEAD;
        }
        boolean wasConnected = other.linkDownSeconds.getAsLong() - primary.uptimeSeconds <= RESTART_SECONDS;
        boolean acceptedLittle =
                primary.writtenBytes <= FEW_BYTES && (primary.fenced || primary.uptimeSeconds <= YOUNG_SECONDS);
        return wasConnected && acceptedLittle ? Relation.BEHIND : Relation.UNKNOWN;
    }

    private static boolean hasFarMoreKeys(Server one, Server other) {
        return one.keys > FAR_MORE_KEYS_FACTOR * other.keys;
    }
}
