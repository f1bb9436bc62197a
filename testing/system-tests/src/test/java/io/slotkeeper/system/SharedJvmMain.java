package io.slotkeeper.system;

import io.slotkeeper.cli.Main;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Runs several agents and coordinators in one JVM, because the JVMs are most of their cost. Suits tests that never kill
 * one of them alone.
 */
public final class SharedJvmMain {
    /** The arguments of each server start with one of these commands. */
    private static final Set<String> COMMANDS = Set.of("agent", "coordinator");

    private SharedJvmMain() {}

    /** Runs the servers until one of them exits. */
    public static void main(String[] args) {
        List<List<String>> servers = new ArrayList<>();
        for (String argument : args) {
            if (COMMANDS.contains(argument)) {
                servers.add(new ArrayList<>());
            }
            servers.get(servers.size() - 1).add(argument);
        }
        for (List<String> arguments : servers) {
            new Thread(() -> Main.main(arguments.toArray(String[]::new))).start();
        }
    }
}
