package io.slotkeeper.cli.system;

import io.slotkeeper.cli.Main;
import java.util.ArrayList;
import java.util.List;

/** Several {@code slotkeeper agent} in one process, for tests in which none of them dies alone: most of what an agent costs is its JVM. */
public final class AgentsMain {
    /** Stands before the words of each agent. */
    static final String AGENT = "agent";

    private AgentsMain() {}

    /** Runs them until one of them ends. */
    public static void main(String[] args) {
        List<List<String>> agents = new ArrayList<>();
        for (String word : args) {
            if (word.equals(AGENT)) {
                agents.add(new ArrayList<>());
            }
            agents.get(agents.size() - 1).add(word);
        }
        for (List<String> words : agents) {
            new Thread(() -> Main.main(words.toArray(String[]::new))).start();
        }
    }
}
