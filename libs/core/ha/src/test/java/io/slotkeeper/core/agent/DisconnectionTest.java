package io.slotkeeper.core.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.agent.ProcessTracker.Disconnection;
import io.slotkeeper.core.detect.ProcessEvidence;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DisconnectionTest {

    @ParameterizedTest
    @CsvSource({
        "EXITED, REFUSED, GONE",
        "EXITED, OTHER, GONE",
        "EXITED, GARBAGE, GONE",
        "ALIVE, REFUSED, SILENT",
        "ALIVE, NO_SOCKET, SILENT",
        "ALIVE, OTHER, SILENT",
        "ALIVE, PUT_OFF, REJECTING",
        "NONE, REFUSED, REFUSING",
        "NONE, NO_SOCKET, REFUSING",
        "NONE, OTHER, SILENT",
        "NONE, NO_ANSWER, SILENT",
        "NONE, GARBAGE, REJECTING"
    })
    void onlyEvidenceShowsAnExit(ProcessEvidence evidence, ConnectFailure failure, Disconnection.Status expected) {
        Disconnection disconnection = new Disconnection(0);

        disconnection.onConnectFailed(failure);
        disconnection.onEvidence(evidence, 1);

        assertThat(disconnection.status()).isEqualTo(expected);
    }

    /** Otherwise a server that is starting would count as hung at once. */
    @Test
    void theSilenceOfANewProcessStartsAnew() {
        Disconnection disconnection = new Disconnection(0);

        disconnection.onEvidence(ProcessEvidence.EXITED, 1);
        disconnection.onEvidence(ProcessEvidence.ALIVE, 100);
        disconnection.onEvidence(ProcessEvidence.ALIVE, 200);

        assertThat(disconnection.sinceNanos()).isEqualTo(100);
    }
}
