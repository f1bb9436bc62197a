package io.slotkeeper.agent.driver;

import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.core.protocol.AgentCommand;
import io.vertx.core.Future;

/** Pauses and resumes client writes. The node is fenced if a pause expires before writes are resumed. */
public interface ClientPause {
    /** Pauses writes. The outcome contains the replication offset after the last acknowledged write. */
    Future<Outcome> pause(AgentCommand.PauseWrites command, Validity validity);

    /** Resumes writes. */
    Future<Outcome> resume(AgentCommand.ResumeWrites command, Validity validity);

    /** Returns the {@link System#nanoTime()} at which the last confirmed pause expires. */
    long endsNanos();
}
