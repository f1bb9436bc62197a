package io.slotkeeper.k8s.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuntimeDirectivesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "maxmemory                  | 2gb                    | 2gb",
                "notify-keyspace-events     | \"KEA\"                | KEA",
                "notify-keyspace-events     | ''                     | ``",
                "save                       | 60 1000 300 10         | 60 1000 300 10",
                "save                       | \"60\" \"1000\"        |",
                "loglevel                   | \"\\x64ebug\"          |",
                "maxmemory                  |                        | 0",
                "repl-backlog-size          |                        |",
                "client-output-buffer-limit | pubsub 64mb 16mb 60    | normal 0 0 0 slave 268435456 67108864 60 pubsub"
                        + " 33554432 8388608 60 pubsub 64mb 16mb 60"
            })
    void theConfigSetValueMatchesWhatTheServerReadsAtStartup(String name, String argument, String value) {
        assertThat(RuntimeDirectives.configSetValue(name, Optional.ofNullable(argument)))
                .isEqualTo(Optional.ofNullable(value));
    }

    /** The coordinators refuse these directives, or the agents depend on them. */
    @Test
    void noRuntimeDirectiveIsReserved() {
        assertThat(RuntimeDirectives.all()).noneMatch(DirectiveRules::isReserved);
        assertThat(RuntimeDirectives.all())
                .doesNotContain("min-replicas-max-lag", "replica-ignore-maxmemory", "repl-diskless-sync-max-replicas");
    }
}
