package io.slotkeeper.client;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Frames as coordinators send them. */
final class Frames {
    private Frames() {}

    /** A map of one shard with all slots; node ids begin with the name of the cluster. */
    static String snapshot(String cluster, long version) {
        return "{\"type\":\"snapshot\",\"version\":" + version + ",\"shards\":[" + shard(cluster, "active", 7000, 7001)
                + "],\"migrations\":[],\"later\":{\"more\":[1]}}";
    }

    /** The primary of that shard is at another port now. */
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

    /** A map of so many shards of two nodes; 3,000 nodes make some 500 KiB. */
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
