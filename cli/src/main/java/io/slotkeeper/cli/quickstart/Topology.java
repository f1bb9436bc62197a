package io.slotkeeper.cli.quickstart;

import java.util.ArrayList;
import java.util.List;

/**
 * The layout of a quickstart's nodes.
 *
 * @param shards 1 to 500
 * @param replicas replicas per shard, 0 to 5
 * @param redisPort the port of the first node; the other nodes use the following ports
 * @param zones the zones, assigned to the nodes round-robin; never empty
 * @param standalone whether the nodes form one group without cluster mode; {@code shards} is then 1
 */
record Topology(int shards, int replicas, int redisPort, List<String> zones, boolean standalone) {
    Topology {
        zones = List.copyOf(zones);
    }

    /** Creates the layout of a cluster. */
    Topology(int shards, int replicas, int redisPort, List<String> zones) {
        this(shards, replicas, redisPort, zones, false);
    }

    /** Returns the layout of one group without cluster mode. */
    static Topology group(int replicas, int redisPort, List<String> zones) {
        return new Topology(1, replicas, redisPort, zones, true);
    }

    /** Returns the number of nodes. */
    int size() {
        return shards * (1 + replicas);
    }

    /** Returns the nodes in port order. */
    List<Member> members() {
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < size(); i++) {
            members.add(new Member("a" + (i + 1), redisPort + i, zones.get(i % zones.size())));
        }
        return members;
    }

    /**
     * One node and its agent.
     *
     * @param agent the agent's stable name
     * @param port the Redis port
     * @param zone the failure domain
     */
    record Member(String agent, int port, String zone) {}
}
