package io.slotkeeper.blackbox.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.blackbox.history.Event.Forced;
import io.slotkeeper.blackbox.history.Event.Outcome;
import io.slotkeeper.blackbox.plan.Fault;
import io.slotkeeper.blackbox.plan.Part;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class KnownExceptionTest {
    private final Script splitBrain = new Script().accepts("n1", 0, 5_000).accepts("n2", 2_050, 5_000);
    private final Script loss = new Script()
            .writes(Outcome.CONFIRMED, 0, 100)
            .inject(500, Fault.KILL, Part.SERVER, "n1")
            .misses(2_000, "k0");

    @Test
    void aLostAgentExcusesNoSplitBrain() {
        splitBrain.inject(100, Fault.KILL, Part.AGENT, "n1").inject(200, Fault.ISOLATE, Part.SERVER, "n1");
        assertThat(splitBrain.violations()).containsExactly(Violation.Kind.SPLIT_BRAIN);
    }

    @Test
    void aLaterFaultExcusesNothing() {
        splitBrain.inject(100, Fault.ISOLATE, Part.SERVER, "n1").inject(4_000, Fault.FREEZE, Part.SERVER, "n1");
        assertThat(splitBrain.violations()).containsExactly(Violation.Kind.SPLIT_BRAIN);
    }

    @Test
    void aFrozenAndPartitionedServerMayAcceptItsQueuedWrite() {
        Script script =
                new Script().inject(100, Fault.FREEZE, Part.SERVER, "n1").inject(200, Fault.ISOLATE, Part.SERVER, "n1");
        assertExcused(
                script.accepts("n2", 1_000, 5_000).accepts("n1", 2_050, 2_051), KnownException.SERVER_WITHOUT_CPU);
        assertThat(script.accepts("n1", 2_150, 3_000).violations()).containsExactly(Violation.Kind.SPLIT_BRAIN);
    }

    @Test
    void aForcedFailoverExcusesLossesButNoSplitBrain() {
        assertExcused(loss.add(new Forced(1_000, "s1")), KnownException.FORCED_FAILOVER);
        assertThat(splitBrain.add(new Forced(1_000, "s1")).violations()).containsExactly(Violation.Kind.SPLIT_BRAIN);
    }

    private static void assertExcused(Script script, KnownException exception) {
        assertThat(script.verdict()).isEqualTo(new Verdict(List.of(), Set.of(exception)));
    }
}
