package io.slotkeeper.core.decide;

/** Why a replica cannot be promoted. The names are stable. */
public enum Exclusion {
    AGENT_SILENT("its agent is silent"),
    NOT_UP("it does not answer"),
    NOT_A_REPLICA("it is not a replica at the moment"),
    FOLLOWS_ANOTHER("it follows another primary"),
    NOT_SYNCED(
            "it has not been in sync since it started; a `failover` by hand promotes it when nothing better is left"),
    CUT_OFF(
            "it had received nothing for some seconds when the primary ended, which may come back with the rest: it is promoted five"
                    + " seconds later, or at once by a `failover` by hand"),
    LAGGING("it lags more than max-lag-bytes behind"),
    DRAINED("it is drained for a restart; drain --undo lets it be promoted again"),
    FORMER_HOLDS_MORE("a former primary may hold more, and is about to follow; then the one with the most takes over"),
    JOINING("it has just joined, and the agent of the primary has yet to count with it"),
    FAILED_RECENTLY("its promotion failed a moment ago");

    private final String text;

    Exclusion(String text) {
        this.text = text;
    }

    public String text() {
        return text;
    }
}
