package io.slotkeeper.agent.node;

/** Tracks what the agent can infer about the start of the connected server process. Does no I/O. */
final class ProcessStart {
    private static final long RECENT_SECONDS = 60;

    private InfoReply server = InfoReply.parse("");
    private boolean restarted;
    private boolean configUnchanged;
    private boolean hasReplicated;

    /** Processes {@code INFO server}, {@code INFO commandstats} and {@code INFO stats} from a new connection. */
    void onInitialProbe(InfoReply current, InfoReply commandStats, InfoReply stats) {
        String before = server.text("run_id");
        restarted = !before.isEmpty() && !before.equals(current.text("run_id"));
        server = current;
        hasReplicated = stats.number("total_net_repl_input_bytes", 0) > 0; // Redis 6.2 lacks the field.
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

    /** Returns whether the process may have just started in its current role. One that has replicated and is a primary was promoted. */
    boolean mayHaveStartupRole() {
        return restarted || (server.number("uptime_in_seconds", Long.MAX_VALUE) < RECENT_SECONDS && !hasReplicated);
    }

    /** Returns whether the settings read on connecting are certain to be those that the process started with. */
    boolean hasBootSettings() {
        return restarted || configUnchanged;
    }
}
