package io.slotkeeper.agent.node;

import java.util.ArrayList;
import java.util.List;

/**
 * The requests of a probe, and the positions of their replies. The order is: role, keys and command statistics, the driver's light requests,
 * its full requests, the statistics, the settings, and the process details. Each depth is a prefix of that list. Immutable.
 */
final class ProbeRequests {
    private static final List<RedisRequest> LIGHT =
            List.of(RedisRequest.INFO_REPLICATION, RedisRequest.INFO_KEYSPACE, TimerRequests.STATISTICS);
    private static final RedisRequest STATS = RedisRequest.of("INFO", "stats");
    private static final List<RedisRequest> SETTINGS =
            List.of(RedisRequest.configGet("min-replicas-*"), RedisRequest.configGet("repl*"));
    private static final List<RedisRequest> PROCESS = List.of(
            RedisRequest.INFO_SERVER,
            TimerRequests.STATISTICS,
            RedisRequest.configGet("logfile"),
            RedisRequest.configGet("dir"));

    private final List<RedisRequest> requests;
    private final int lightEnd;
    private final int settingsStart;
    private final int fullEnd;

    ProbeRequests(TopologyProbe topology) {
        List<RedisRequest> all = new ArrayList<>(LIGHT);
        all.addAll(topology.lightRequests());
        lightEnd = all.size();
        all.addAll(topology.fullRequests());
        all.add(STATS);
        settingsStart = all.size();
        all.addAll(SETTINGS);
        all.add(topology.settingsRequest());
        fullEnd = all.size();
        all.addAll(PROCESS);
        requests = List.copyOf(all);
    }

    List<RedisRequest> of(Depth depth) {
        return switch (depth) {
            case LIGHT -> requests.subList(0, lightEnd);
            case FULL -> requests.subList(0, fullEnd);
            case CONNECT -> requests;
        };
    }

    List<NodeReply> lightTopology(List<NodeReply> replies) {
        return replies.subList(LIGHT.size(), lightEnd);
    }

    List<NodeReply> fullTopology(List<NodeReply> replies) {
        return replies.subList(lightEnd, settingsStart - 1);
    }

    NodeReply stats(List<NodeReply> replies) {
        return replies.get(settingsStart - 1);
    }

    /** Returns the replies with the settings. The last one answers {@link TopologyProbe#settingsRequest}. */
    List<NodeReply> settings(List<NodeReply> replies) {
        return replies.subList(settingsStart, fullEnd);
    }

    /** Returns the replies about the process; empty unless the probe was the first on its connection. */
    List<NodeReply> processDetails(List<NodeReply> replies) {
        return replies.subList(Math.min(fullEnd, replies.size()), replies.size());
    }

    /** The amount of state that a probe reads. */
    enum Depth {
        /** Reads the role, offset, key count and expired timers, and sends the driver's light requests. Used for every heartbeat. */
        LIGHT,
        /**
         * Also reads the topology and the settings. Used when they may have changed, after commands, and once per
         * second.
         */
        FULL,
        /** Also reads the process details. Used on a new connection. */
        CONNECT
    }
}
