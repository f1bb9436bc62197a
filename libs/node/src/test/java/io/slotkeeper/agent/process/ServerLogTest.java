package io.slotkeeper.agent.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ServerLogTest {
    private static final String SAVING =
            "71:M 02 Jan 2027 01:00:00.000 * Saving the final RDB snapshot before exiting.\n";

    @Test
    void theLastLineOfTheProcessDecides() {
        assertThat(ServerLog.announcesShutdown(SAVING + "712:M 02 Jan 2027 01:00:01.000 * DB saved on disk\n", 71))
                .isTrue();
        assertThat(ServerLog.announcesShutdown(SAVING, 7)).isFalse();
        assertThat(ServerLog.announcesShutdown(
                        SAVING + "71:M 02 Jan 2027 01:00:01.000 # Error trying to save the DB, can't exit.\n", 71))
                .isFalse();
    }

    @Test
    void theStructuredFormatsOfValkeyAreRead() {
        assertThat(ServerLog.announcesShutdown("pid=71 role=primary message=\"User requested shutdown...\"", 71))
                .isTrue();
        assertThat(ServerLog.announcesShutdown("{\"pid\":71,\"message\":\"User requested shutdown...\"}", 71))
                .isTrue();
    }
}
