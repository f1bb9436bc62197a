package io.slotkeeper.core.protocol;

import io.slotkeeper.core.safety.Subject;
import java.util.Optional;

/** What the leader can send to an agent: a harmless command, or a dangerous one together with its permit. */
public sealed interface OutboundCommand permits AgentCommand, PermittedCommand {
    CommandType type();

    /** Returns the command, unless its permit is for another node, process or shard epoch than the current one. */
    Optional<AgentCommand> commandFor(Subject current);
}
