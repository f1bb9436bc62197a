package io.slotkeeper.client;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Builds stream frames in the format that coordinators send. */
final class Frames {
    private Frames() {}

    /** Returns a snapshot with one shard that owns all slots. Node IDs start with the cluster name. */
    static String snapshot(String cluster, long version) {
        return "{\"type\":\"snapshot\",\"version\":" + version + ",\"shards\":[" + shard(cluster, "active", 7000, 7001)
                + "],\"migrations\":[],\"later\":{\"more\":[1]}}";
    }

    /** Returns a change that gives the shard a primary and a replica at the given ports. */
    static String change(String cluster, long version, int primary, int replica) {
        return "{\"type\":\"change\",\"version\":" + version + ",\"cause\":\"PRIMARY_CRASHED\",\"shards\":["
                + shard(cluster, "active", primary, replica) + "],\"removedShards\":[]}";
    }

    static String change(String cluster, long version) {
        return change(cluster, version, 7000, 7001);
    }

    private static String shard(String cluster, String state, int primary, int replica) {
        return "{\"id\":\"s1\",\"epoch\":3,\"slots\":[[0,16383]],\"state\":\"" + state + "\",\"primary\":"
                + node(cluster, primary) + ",\"replicas\":[" + node(cluster, replica) + "]}";
    }

    private static String node(String cluster, int port) {
        return "{\"id\":\"" + cluster + port + "\",\"host\":\"127.0.0.1\",\"port\":" + port
                + ",\"zone\":\"a\",\"rack\":7}";
    }

    /** Returns a snapshot with the given number of two-node shards. 3,000 nodes take about 500 KiB. */
    static String large(long version, int shards) {
        return "{\"type\":\"snapshot\",\"version\":" + version + ",\"shards\":["
                + IntStream.range(0, shards)
                        .mapToObj(i -> "{\"id\":\"s" + i + "\",\"epoch\":1,\"slots\":[[" + i + "," + i
                                + "]],\"state\":\"active\",\"primary\":" + longNode(2 * i) + ",\"replicas\":["
                                + longNode(2 * i + 1) + "]}")
                        .collect(Collectors.joining(","))
                + "],\"migrations\":[]}";
    }

    private static String longNode(int number) {
        return node(String.format("%035d", number), 10_000 + number);
    }
}
