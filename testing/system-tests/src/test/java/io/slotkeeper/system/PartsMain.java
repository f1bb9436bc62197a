package io.slotkeeper.system;

import io.slotkeeper.cli.Main;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Runs several agents and coordinators in one JVM, because the JVMs are most of their cost. Suits tests that never kill
 * one of them alone.
 */
public final class PartsMain {
    /** The arguments of each server start with one of these commands. */
    private static final Set<String> COMMANDS = Set.of("agent", "coordinator");

    private PartsMain() {}

    /** Runs the servers until one of them exits. */
    public static void main(String[] args) {
        List<List<String>> parts = new ArrayList<>();
        for (String word : args) {
            if (COMMANDS.contains(word)) {
                parts.add(new ArrayList<>());
            }
            parts.get(parts.size() - 1).add(word);
        }
        for (List<String> words : parts) {
            new Thread(() -> Main.main(words.toArray(String[]::new))).start();
        }
    }
}
