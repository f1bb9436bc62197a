package io.slotkeeper.coordinator.control;

import io.slotkeeper.bus.line.Lines;
import io.slotkeeper.core.protocol.AddressNames;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;

/**
 * What a coordinator answers at {@link AddressNames#term}.
 *
 * @param term that it knows
 * @param level its {@link FeatureLevel}
 */
public record KnownTerm(long term, int level) {
    /** A coordinator of 0.2.0 omits its level if the question is empty. */
    private static final byte[] QUESTION = "level".getBytes(StandardCharsets.US_ASCII);

    /** Asks a coordinator; fails when it does not answer in time. */
    public static Future<KnownTerm> ask(Lines lines, String coordinator, long timeoutMillis) {
        return lines.ask(AddressNames.term(coordinator), QUESTION, timeoutMillis)
                .map(KnownTerm::of);
    }

    private static KnownTerm of(byte[] answer) {
        String[] words = new String(answer, StandardCharsets.US_ASCII).split(" ", -1);
        return new KnownTerm(Long.parseLong(words[0]), Integer.parseInt(words[1]));
    }

    byte[] encode() {
        return (term + " " + level).getBytes(StandardCharsets.US_ASCII);
    }
}
