package io.slotkeeper.procedures.roll;

import io.slotkeeper.commandline.Terminal;

/** What the steps of one run share. */
record RollContext(
        RollSettings settings,
        RollCluster cluster,
        HealthGate health,
        Poller poller,
        RollProgress progress,
        StateFile stateFile,
        Terminal terminal) {
    /** Saves the progress. */
    void save() {
        stateFile.write(progress);
    }
}
