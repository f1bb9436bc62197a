package io.slotkeeper.agent.node;

/** Tracks what the agent can infer about the start of the connected server process. Does no I/O. */
final class ProcessStart {
    private static final long RECENT_SECONDS = 60;

    private InfoReply server = InfoReply.parse("");
    private boolean restarted;
    private boolean configUnchanged;

    /** Processes {@code INFO server} and {@code INFO commandstats} from a new connection. */
    void onInitialProbe(InfoReply current, InfoReply commandStats) {
        String before = server.text("run_id");
        restarted = !before.isEmpty() && !before.equals(current.text("run_id"));
        server = current;
        // Redis 6.2 does not count subcommands, and its CONFIG counter includes the agent's own CONFIG GET calls.
        configUnchanged = commandStats.has("cmdstat_config|get")
                && !commandStats.has("cmdstat_config|set")
                && !commandStats.has("cmdstat_config|resetstat");
    }

    /** Returns the last {@code INFO server} reply. */
    InfoReply server() {
        return server;
    }

    /** Returns whether the previous connection led to another process. */
    boolean isRestart() {
        return restarted;
    }

    boolean isRecent() {
        return restarted || server.number("uptime_in_seconds", Long.MAX_VALUE) < RECENT_SECONDS;
    }

    /** Returns whether the settings read on connecting are certain to be those that the process started with. */
    boolean hasBootSettings() {
        return restarted || configUnchanged;
    }
}
