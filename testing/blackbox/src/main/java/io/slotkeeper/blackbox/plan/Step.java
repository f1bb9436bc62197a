package io.slotkeeper.blackbox.plan;

/** What an operator does on purpose. */
public enum Step {
    SWITCHOVER(150),
    BACKUP(1_500),
    MOVE(800);

    private final int typicalMillis;

    Step(int typicalMillis) {
        this.typicalMillis = typicalMillis;
    }

    /** The first fault of a storm falls into this time. */
    int typicalMillis() {
        return typicalMillis;
    }
}
