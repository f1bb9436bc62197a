package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Has a replica promoted as an operator would: asks again after an answer which says that nothing has changed. A busy machine brings such
 * answers about at any time: an agent was not heard lately, a leader was voted out, or a step has outlasted the two seconds of a switchover.
 * Where no heir is named it also asks once more after an unknown outcome, so the shard may be promoted twice.
 */
final class Promote {
    private static final Set<String> NOT_YET = Set.of(
            "REPLICA_NOT_IN_SYNC",
            "NO_ELIGIBLE_REPLICA",
            "REPLICA_DOWN",
            "PRIMARY_DOWN",
            "OPERATION_IN_PROGRESS",
            "NOT_LEADER");

    /** More in a row are no chance. */
    private static final int MOST_MISHAPS = 1;

    private Promote() {}

    /** To whichever replica; returns the body of the answer. */
    static JsonNode bySwitchover(Rest rest, String shard) {
        return by("switchover", rest, shard, "");
    }

    /** To the node of an agent. */
    static JsonNode bySwitchover(Rest rest, String shard, String heir) {
        return by("switchover", rest, shard, "{\"to\":\"" + heir + "\"}");
    }

    static JsonNode byFailover(Rest rest, String shard) {
        return by("failover", rest, shard, "");
    }

    /** By a command that promotes; returns how it ended once it was not put off. */
    static CommandResult byCommand(SystemCluster cluster, String... words) {
        return Await.value(SystemCluster.SOON, () -> String.join(" ", words), () -> Optional.of(cluster.cli(words))
                .filter(result -> result.code() == 0 || NOT_YET.stream().noneMatch(result.toString()::contains)));
    }

    private static JsonNode by(String kind, Rest rest, String shard, String body) {
        AtomicInteger mishaps = new AtomicInteger();
        return Await.value(SystemCluster.SOON, () -> "a " + kind + " of " + rest.get("/v1/shards/" + shard), () -> {
            Rest.Answer answer = rest.promoteNow(kind, shard, body);
            if (answer.status() == 200) {
                return Optional.of(answer.body());
            }
            // Where any replica will do, so does a second promotion.
            boolean mishap =
                    isUndone(answer) || (body.isEmpty() && answer.code().equals("OUTCOME_UNKNOWN"));
            if (mishap && mishaps.incrementAndGet() <= MOST_MISHAPS) {
                System.out.println("Asking once more after " + answer);
            } else {
                assertThat(answer.code()).as(answer.toString()).isIn(NOT_YET);
            }
            return Optional.empty();
        });
    }

    /** The other end with this code, that of a replica which was cut off, may lose writes. */
    private static boolean isUndone(Rest.Answer answer) {
        return answer.code().equals("TIMED_OUT")
                && answer.body().path("detail").asText().contains("was undone");
    }
}
