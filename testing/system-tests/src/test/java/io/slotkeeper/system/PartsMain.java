package io.slotkeeper.system;

import io.slotkeeper.cli.Main;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Several agents and coordinators in one process, for tests in which none of them dies alone: most of what they cost is their JVMs. */
public final class PartsMain {
    /** The words of each part begin with one of these. */
    private static final Set<String> COMMANDS = Set.of("agent", "coordinator");

    private PartsMain() {}

    /** Runs them until one of them ends. */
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
