package io.slotkeeper.core.protocol;

/**
 * The reason why an agent's server cannot be used. The text of each problem names the cause and the
 * remedy. The names are part of the agent protocol.
 */
public enum NodeProblem {
    NONE(""),
    NOT_REDIS(
            "it does not respond like a Redis server; point the agent's --redis at the port of a redis-server, and add"
                    + " --redis-tls with the right certificates if that port is a tls-port"),
    CLUSTER_DISABLED("cluster mode is off; start redis-server with cluster-enabled yes, or give its agent a --group and"
            + " coordinators that manage no cluster"),
    CLUSTER_ENABLED(
            "cluster mode is on, but its agent has a --group or its coordinators manage groups; start redis-server"
                    + " with cluster-enabled no, or use an agent without --group and other coordinators"),
    UNSUPPORTED_VERSION(
            "its version or cluster protocol is not supported; use Redis 6.2.7 or later (earlier versions let scripts write to a fenced"
                    + " node), or Valkey without cluster-protocol raft (such nodes elect their own primaries)"),
    WRONG_PASSWORD("it refused the user or password; correct the agent's --redis-user and --redis-password-file"),
    NO_PERMISSION(
            "the agent's user may not run an administrative command; grant that user +@all on this node, and do not hide commands with rename-command"),
    DATA_WITHOUT_SLOTS(
            "it holds keys but owns no slots and belongs to no cluster; empty it with FLUSHALL, or adopt it"),
    FOREIGN_CLUSTER("it already belongs to another cluster; reset it with CLUSTER RESET HARD, or adopt that cluster");

    private final String text;

    NodeProblem(String text) {
        this.text = text;
    }

    /** Returns the cause and the remedy. */
    public String text() {
        return text;
    }
}
