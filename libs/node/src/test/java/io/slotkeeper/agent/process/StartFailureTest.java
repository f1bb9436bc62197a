package io.slotkeeper.agent.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.agent.process.StartFailureWatch.StartFailure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartFailureTest {
    private static final String START = "7:C 05 Jan 2027 # oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo\n";
    private static final String READY = "7:M 05 Jan 2027 * Ready to accept connections\n";
    private static final String PORT =
            "Could not create server TCP listening socket *:6379: bind: Address already in use\n";

    @ParameterizedTest
    @CsvSource({
        "Bad file format reading the append only file appendonly.aof.1.incr.aof, DAMAGED_AOF",
        "Wrong RDB checksum expected: (1) got (2). Aborting now., DAMAGED_RDB",
        "Can't handle RDB format version 12. Fatal error loading the DB, NEWER_FILE",
        "Fatal error loading the DB: Permission denied. Exiting., NO_PERMISSION",
        "Unrecoverable error: corrupted cluster config file., CLUSTER_FILE"
    })
    void theMostSpecificCauseIsNamed(String message, StartFailure expected) {
        assertThat(StartFailure.inLog(START + READY + START + message)).contains(expected);
    }

    @Test
    void aFailureCountsUntilALaterStartSucceeds() {
        assertThat(StartFailure.inLog(START + PORT + START)).contains(StartFailure.PORT_IN_USE);
        assertThat(StartFailure.inLog(START + PORT + START + READY)).isEmpty();
    }

    @Test
    void anErrorOfARunningServerIsNoStartFailure() {
        assertThat(StartFailure.inLog(START + READY + "No space left on device"))
                .isEmpty();
        assertThat(StartFailure.inLog("No space left on device\n" + START)).isEmpty();
    }
}
