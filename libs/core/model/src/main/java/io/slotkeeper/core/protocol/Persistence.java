package io.slotkeeper.core.protocol;

/** How a node keeps its data on disk, from the weakest to the strongest. */
public enum Persistence {
    NONE("no persistence"),
    RDB("only save points"),
    AOF("an AOF");

    private final String description;

    Persistence(String description) {
        this.description = description;
    }

    /** Returns the persistence that these values of the server's settings configure. */
    public static Persistence of(String appendOnly, String savePoints) {
        return appendOnly.equals("yes") ? AOF : savePoints.isEmpty() ? NONE : RDB;
    }

    public String description() {
        return description;
    }
}
