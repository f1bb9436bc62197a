package io.slotkeeper.core.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.PermittedCommand;
import io.slotkeeper.core.protocol.PermittedCommands;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the proofs and reasons. {@code ModelIT} checks whether each combination of facts is permitted. */
class GateTest {

    @ParameterizedTest
    @CsvSource({
        "EXITED,        true,  OWN,         true,  false, OLD_PRIMARY_EXITED",
        "FENCED,        false, UNKNOWN,     true,  false, OLD_PRIMARY_FENCED",
        "LEASE_EXPIRED, true,  OWN,         true,  false, LEASE_EXPIRED",
        "LEASE_EXPIRED, false, OWN,         true,  false, NO_LEASE_PEER",
        "LEASE_EXPIRED, false, FOREIGN,     false, true,  LEASE_EXPIRED",
        "MAY_WRITE,     true,  OWN,         true,  true,  OLD_PRIMARY_MAY_WRITE",
        "EXITED,        true,  OTHER_SHARD, true,  false, FOREIGN_DATA",
        "EXITED,        true,  UNREAD,      true,  false, NOT_COMPARED",
        "EXITED,        true,  OWN,         false, false, MAY_LACK_CONFIRMED_WRITES",
    })
    void promotion(
            Facts.OldPrimary old, boolean peer, Origin origin, boolean confirmed, boolean forced, String answer) {
        assertThat(answer(new Facts.Promotion(old, false, true, peer, origin, confirmed, false, forced)))
                .isEqualTo(answer);
    }

    @ParameterizedTest
    @CsvSource({
        "true,  UNKNOWN,     ,         false, EMPTY",
        "false, OWN,         AHEAD,    false, CONTAINED",
        "false, OTHER_SHARD, FOREIGN,  false, HELD_BY_OTHER_SHARD",
        "false, OWN,         BEHIND,   false, NEWER_DATA",
        "false, OWN,         BEHIND,   true,  DEFERRED",
        "false, OWN,         DIVERGED, false, DATA_CONFLICT",
        "false, UNKNOWN,     UNKNOWN,  false, DATA_CONFLICT",
        "false, OWN,         ,         false, NOT_COMPARED",
        "false, UNREAD,      AHEAD,    true,  NOT_COMPARED",
        "false, FOREIGN,     AHEAD,    true,  FOREIGN_DATA",
    })
    void overwrite(boolean empty, Origin origin, Relation primary, boolean deferred, String answer) {
        assertThat(answer(new Facts.Overwrite(empty, origin, Optional.ofNullable(primary), deferred, false)))
                .isEqualTo(answer);
    }

    @ParameterizedTest
    @CsvSource({"false, NEWER_DATA", "true, OLD_PRIMARY_EXITED"})
    void aStaleCandidateNeedsTheOperator(boolean forced, String answer) {
        assertThat(answer(new Facts.Promotion(
                        Facts.OldPrimary.EXITED, false, true, true, Origin.OWN, true, true, forced)))
                .isEqualTo(answer);
    }

    @ParameterizedTest
    @CsvSource({
        "OWN,     true,  false, DATA_VERIFIED",
        "OWN,     true,  true,  NEWER_DATA",
        "OWN,     true,       , NOT_COMPARED",
        "OWN,     false, false, MAY_LACK_CONFIRMED_WRITES",
        "FOREIGN, true,  false, FOREIGN_DATA",
    })
    void succession(Origin origin, boolean confirmed, Boolean outdated, String answer) {
        assertThat(answer(new Facts.Succession(origin, confirmed, Optional.ofNullable(outdated))))
                .isEqualTo(answer);
    }

    @Test
    void aPermittedCommandIsOnlyForItsNodeProcessAndEpoch() {
        Subject subject = new Subject("node", "process", 1);
        PermittedCommand command = PermittedCommands.liftBar(
                Gate.decide(subject, new Facts.Unbar(false)).permit().orElseThrow());

        assertThat(command.commandFor(subject)).contains(new AgentCommand.LiftBar());
        assertThat(command.commandFor(new Subject("other", "process", 1))).isEmpty();
        assertThat(command.commandFor(new Subject("node", "restarted", 1))).isEmpty();
        assertThat(command.commandFor(new Subject("node", "process", 2))).isEmpty();
    }

    @Test
    void aFullSyncCannotDeferTheDecisionAgain() {
        Facts.Overwrite newer = new Facts.Overwrite(false, Origin.OWN, Optional.of(Relation.BEHIND), true, false);

        assertThat(answer(new Facts.FullSync(Origin.OWN, true, List.of(newer), false)))
                .isEqualTo("NEWER_DATA");
        assertThat(answer(new Facts.FullSync(Origin.OWN, true, List.of(newer), true)))
                .isEqualTo("OPERATOR_REQUEST");
    }

    private static String answer(Facts facts) {
        Verdict<Facts> verdict = Gate.decide(new Subject("node", "process", 1), facts);
        return verdict.permit()
                .map(permit -> permit.proof().name())
                .orElseGet(() -> verdict.waitReason().orElseThrow().name());
    }
}
