package io.slotkeeper.k8s.render;

/** The container ports. Each pod has its own IP address, so all pods use the same port numbers. */
public final class Ports {
    /** The Redis client port. */
    public static final int REDIS = 6379;
    /** The Redis cluster bus port. */
    public static final int REDIS_BUS = 16_379;
    /** The coordinator's port for REST, WebSocket and metrics. */
    public static final int HTTP = 8080;
    /** The agent's port for health checks and metrics. */
    public static final int AGENT_HTTP = 8081;
    /** The coordinator's Hazelcast membership port. */
    public static final int CLUSTER = 5701;
    /** The agent's Hazelcast membership port. */
    public static final int AGENT_CLUSTER = 5711;
    /** The coordinator's topology port, where Redis Cluster and Sentinel clients discover the nodes. */
    public static final int TOPOLOGY = 26_379;
    /** The topology port for clients outside Kubernetes. */
    public static final int TOPOLOGY_OUTSIDE = 26_380;
    /** The coordinator's Raft port. */
    public static final int RAFT = 6701;

    /** The default port of {@code redis_exporter}. */
    public static final int EXPORTER = 9121;

    private Ports() {}
}
