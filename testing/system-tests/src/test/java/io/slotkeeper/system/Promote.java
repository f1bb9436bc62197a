package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.core.observation.ForgetBlacklist;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Promotes a replica as an operator would, and retries after a response that guarantees that nothing changed. A busy
 * machine can cause such a response at any time: a heartbeat was late, the leader changed, or a step exceeded the
 * switchover timeout of two seconds.
 *
 * <p>If no target is named, an unknown outcome is also retried once, so the shard may be promoted twice.
 */
final class Promote {
    private static final Set<String> RETRYABLE_CODES = Set.of(
            "REPLICA_NOT_IN_SYNC",
            "NO_ELIGIBLE_REPLICA",
            "REPLICA_DOWN",
            "PRIMARY_DOWN",
            "OPERATION_IN_PROGRESS",
            "NOT_LEADER");

    /** More timeouts or unknown outcomes in a row indicate a real failure. */
    private static final int MAX_FAILURES = 1;

    /** After an earlier failover, the only replica may be banned by {@code CLUSTER FORGET}, and cannot take over until that ends. */
    private static final Duration TIMEOUT = SystemCluster.SOON.plusMillis(ForgetBlacklist.MILLIS);

    private Promote() {}

    /** Switches over to any replica, and returns the response body. */
    static JsonNode bySwitchover(Rest rest, String shard) {
        return by("switchover", rest, shard, "");
    }

    /** Switches over to the node of the given agent. */
    static JsonNode bySwitchover(Rest rest, String shard, String target) {
        return by("switchover", rest, shard, "{\"to\":\"" + target + "\"}");
    }

    static JsonNode byFailover(Rest rest, String shard) {
        return by("failover", rest, shard, "");
    }

    /** Runs a command that promotes a replica, and returns its first result that is not a temporary refusal. */
    static CommandResult byCommand(SystemCluster cluster, String... arguments) {
        AtomicInteger failures = new AtomicInteger();
        return Await.value(SystemCluster.SOON, () -> String.join(" ", arguments), () -> {
            CommandResult result = cluster.cli(arguments);
            boolean retry = result.code() != 0
                    && (RETRYABLE_CODES.stream().anyMatch(result.toString()::contains)
                            || (isRolledBack(result.err()) && failures.incrementAndGet() <= MAX_FAILURES));
            return retry ? Optional.empty() : Optional.of(result);
        });
    }

    private static JsonNode by(String kind, Rest rest, String shard, String body) {
        AtomicInteger failures = new AtomicInteger();
        return Await.value(TIMEOUT, () -> "a " + kind + " of " + rest.get("/v1/shards/" + shard), () -> {
            Rest.Response answer = rest.promoteNow(kind, shard, body);
            if (answer.status() == 200) {
                return Optional.of(answer.body());
            }
            // If any replica is acceptable, a second promotion is acceptable too.
            boolean failed =
                    isRolledBack(answer) || (body.isEmpty() && answer.code().equals("OUTCOME_UNKNOWN"));
            if (failed && failures.incrementAndGet() <= MAX_FAILURES) {
                System.out.println("Retrying once after " + answer);
            } else {
                assertThat(answer.code()).as(answer.toString()).isIn(RETRYABLE_CODES);
            }
            return Optional.empty();
        });
    }

    /**
     * Returns whether a switchover timed out and was rolled back. The same code is also used for a partitioned replica,
     * and that case may lose writes.
     */
    private static boolean isRolledBack(Rest.Response answer) {
        return answer.code().equals("TIMED_OUT")
                && isRolledBack(answer.body().path("detail").asText());
    }

    private static boolean isRolledBack(String message) {
        return message.matches("(?s).*was (rolled back|undone).*");
    }
}
