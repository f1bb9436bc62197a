package io.slotkeeper.core.protocol;

import io.slotkeeper.core.safety.Permit;
import io.slotkeeper.core.safety.Subject;
import java.util.Optional;

/** A command from {@link PermittedCommands}. It can be sent only to the {@link Subject} of its permit. */
public final class PermittedCommand implements OutboundCommand {
    private final Subject subject;
    private final AgentCommand command;

    PermittedCommand(Permit<?> permit, AgentCommand command) {
        this.subject = permit.subject();
        this.command = command;
    }

    @Override
    public CommandType type() {
        return command.type();
    }

    @Override
    public Optional<AgentCommand> commandFor(Subject current) {
        return subject.equals(current) ? Optional.of(command) : Optional.empty();
    }

    @Override
    public String toString() {
        return command.toString();
    }
}
