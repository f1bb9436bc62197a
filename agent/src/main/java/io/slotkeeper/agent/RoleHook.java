package io.slotkeeper.agent;

import java.time.Duration;
import java.util.List;

/**
 * A program that the agent runs when the role of its node changes, for example to move a virtual IP address.
 *
 * @param command the program and its first arguments; no shell interprets them
 * @param timeout the time after which the program is killed; at least 1 ms
 */
public record RoleHook(List<String> command, Duration timeout) {
    public RoleHook {
        command = List.copyOf(command);
        if (command.isEmpty() || command.get(0).isBlank()) {
            throw new IllegalArgumentException("--on-role-change is empty; give the path of a program");
        }
        if (timeout.toMillis() < 1) {
            throw new IllegalArgumentException("--on-role-change-timeout is " + timeout + "; give 1 ms or more");
        }
    }

    /** Splits a command line at whitespace. */
    public static RoleHook parse(String commandLine, Duration timeout) {
        return new RoleHook(List.of(commandLine.strip().split("\\s+", -1)), timeout);
    }
}
