package io.slotkeeper.agent.node;

/** What an agent can tell about the start of the process that it is connected to. No I/O. */
final class ProcessStart {
    private static final long RECENT_SECONDS = 60;

    private InfoReply server = InfoReply.parse("");
    private boolean replacesOther;
    private boolean untouched;

    /** Takes {@code INFO server} and {@code INFO commandstats} of a new connection. */
    void onGreeting(InfoReply current, InfoReply commandStats) {
        String before = server.text("run_id");
        replacesOther = !before.isEmpty() && !before.equals(current.text("run_id"));
        server = current;
        // Redis 6.2 does not count subcommands; its counter for CONFIG includes the agent's own questions.
        untouched = commandStats.has("cmdstat_config|get")
                && !commandStats.has("cmdstat_config|set")
                && !commandStats.has("cmdstat_config|resetstat");
    }

    /** The last {@code INFO server}. */
    InfoReply server() {
        return server;
    }

    boolean isRecent() {
        return replacesOther || server.number("uptime_in_seconds", Long.MAX_VALUE) < RECENT_SECONDS;
    }

    /** Whether the settings at the time of the greeting are certainly those that the process started with. */
    boolean hasBootSettings() {
        return replacesOther || untouched;
    }
}
