package io.slotkeeper.coordinator.control;

import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.core.protocol.AddressNames;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;

/**
 * A coordinator's reply to a request at {@link AddressNames#term}.
 *
 * @param term the highest Raft term that the coordinator knows
 * @param level the coordinator's {@link FeatureLevel}
 */
public record KnownTerm(long term, int level) {

    /** Queries a coordinator. The future fails if the coordinator does not reply in time. */
    public static Future<KnownTerm> ask(MessageTransport transport, String coordinator, long timeoutMillis) {
        return transport
                .request(AddressNames.term(coordinator), new byte[0], timeoutMillis)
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
