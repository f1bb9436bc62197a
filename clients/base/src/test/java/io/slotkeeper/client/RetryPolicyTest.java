package io.slotkeeper.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RetryPolicyTest {
    private static final Set<String> READS = Set.of("GET", "LRANGE");

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({
        "GET k,               READS",
        "LRANGE l 0 -1,       READS",
        "SET k v,             REPEATABLE",
        "set k v ex 10,       REPEATABLE",
        "HSET h f v,          REPEATABLE",
        "SADD s a,            REPEATABLE",
        "DEL k,               REPEATABLE",
        "SET lock me NX PX 9, EVERYTHING",
        "SET k v GET,         EVERYTHING",
        "ZADD z INCR 1 a,     EVERYTHING",
        "INCR n,              EVERYTHING",
        "LPUSH l v,           EVERYTHING",
        "EVAL script 0,       EVERYTHING",
        "UNHEARD-OF k,        EVERYTHING"
    })
    void classifiesCommandsThatMayRunTwice(String command, Resend first) {
        List<String> words = List.of(command.split(" ", -1));
        for (Resend resend : Resend.values()) {
            boolean allowed = resend.allows(
                    words.get(0),
                    READS.contains(words.get(0)),
                    words.stream().map(word -> word.getBytes(StandardCharsets.UTF_8)));
            assertThat(allowed).as("%s with %s", command, resend).isEqualTo(resend.compareTo(first) >= 0);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "NOREPLICAS Not enough good replicas to write.",
                "CLUSTERDOWN Hash slot not served",
                "TRYAGAIN Multiple keys request during rehashing of slot",
                "LOADING Redis is loading the dataset in memory",
                "UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)"
            })
    void errorsForCommandsThatDidNotRunAreTransient(String reply) {
        assertThat(ErrorReply.isTransient(reply)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ERR unknown command",
                "WRONGTYPE Operation against a key holding the wrong kind of value",
                "LOADINGS of it",
                "OOM command not allowed when used memory > 'maxmemory'.",
                "UNBLOCKED client unblocked via CLIENT UNBLOCK"
            })
    void otherErrorsArePassedToTheApplication(String reply) {
        assertThat(ErrorReply.isTransient(reply)).isFalse();
    }

    @Test
    void refusesANegativeRetryTimeout() {
        assertThat(ErrorReply.isTransient(null)).isFalse();
        assertThatThrownBy(() -> RetryPolicy.DEFAULT.withRetryTimeout(Duration.ofSeconds(-1)))
                .hasMessageContaining("must not be negative");
    }
}
