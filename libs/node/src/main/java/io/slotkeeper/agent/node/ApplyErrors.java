package io.slotkeeper.agent.node;

/**
 * Counts the commands of its primary that a replica has failed to apply, for example because it has fewer databases or
 * lacks a module. Such a replica keeps its link, advances its offset and answers {@code WAIT}. Does no I/O.
 *
 * <p>The server's counter covers the whole life of the process. Errors from before the replica's current data do not count.
 */
final class ApplyErrors {
    private static final long MAX_COUNT = 999_999_999;

    private long total;
    private long earlier;
    private boolean dataReplaced;

    /** Records that the errors so far no longer matter: the node is not a replica, or has yet to complete a sync. */
    void onDataReplaced() {
        dataReplaced = true;
    }

    /** Processes a reply to {@code INFO stats}. The counter restarts with the process, and with {@code CONFIG RESETSTAT}. */
    void onStats(InfoReply stats, boolean newProcess) {
        long current = stats.number("unexpected_error_replies", 0);
        if (newProcess) {
            earlier = dataReplaced ? current : 0;
        } else if (current < total) {
            earlier = 0;
        } else if (dataReplaced) {
            earlier = total;
        }
        total = current;
        dataReplaced = false;
    }

    int count() {
        return (int) Math.min(total - earlier, MAX_COUNT);
    }
}
