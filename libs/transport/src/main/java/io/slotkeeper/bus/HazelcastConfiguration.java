package io.slotkeeper.bus;

import com.hazelcast.config.AdvancedNetworkConfig;
import com.hazelcast.config.ClassFilter;
import com.hazelcast.config.Config;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.MultiMapConfig;
import com.hazelcast.config.ServerSocketEndpointConfig;
import io.slotkeeper.core.protocol.AddressNames;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Builds Hazelcast's configuration entirely in code, so that no file, system property or multicast packet can influence
 * who joins. Coordinators are data members, and all other processes are lite members.
 */
final class HazelcastConfiguration {
    /** Members with a different cluster name are rejected. */
    static final String CLUSTER_NAME = "slotkeeper";

    /**
     * The classes that Java deserialization may instantiate: Vert.x's subscription entries, and the exceptions and
     * plain JDK values that Hazelcast itself sends.
     */
    private static final List<String> ALLOWED_PREFIXES = List.of(
            "io.vertx.spi.cluster.hazelcast.impl.",
            "com.hazelcast.",
            "java.lang.",
            "java.util.",
            "java.io.",
            "java.math.",
            "java.time.",
            "[");

    /** The subpackages of the allowed packages that known deserialization attacks use. */
    private static final List<String> REFUSED_PREFIXES = List.of(
            "java.lang.reflect.",
            "java.lang.invoke.",
            "java.util.logging.",
            "java.util.jar.",
            "java.util.zip.",
            "java.util.prefs.");

    /** An interval of one hour, which keeps the periodic tasks of unused Hazelcast features idle. */
    private static final int NEVER_MILLIS = 3_600_000;

    /**
     * The socket buffer size. A member keeps two buffers on its heap for every other member, which take a quarter of a
     * MiB by default. Membership messages need only a fraction of that.
     */
    private static final int BUFFER_KIB = 16;

    private static final Map<String, String> PROPERTIES = Map.ofEntries(
            Map.entry("hazelcast.logging.type", "slf4j"),
            Map.entry("hazelcast.logging.details.enabled", "false"),
            Map.entry("hazelcast.phone.home.enabled", "false"),
            Map.entry("hazelcast.shutdownhook.enabled", "false"),
            Map.entry("hazelcast.socket.bind.any", "false"),
            Map.entry("hazelcast.prefer.ipv4.stack", "false"),
            Map.entry("hazelcast.wait.seconds.before.join", "0"),
            // Otherwise a member that has joined sleeps in steps of one second until it is connected to all other
            // members.
            Map.entry("hazelcast.connect.all.wait.seconds", "0"),
            // A member counts as dead if its connection is lost and two reconnection attempts, 50 ms apart, fail.
            Map.entry("hazelcast.connection.monitor.interval", "50"),
            Map.entry("hazelcast.connection.monitor.max.faults", "2"),
            // Hazelcast's heartbeat timeout is the slow but reliable failure signal. The agents' own heartbeats are the
            // fast one.
            Map.entry("hazelcast.heartbeat.interval.seconds", "1"),
            Map.entry("hazelcast.max.no.heartbeat.seconds", "10"),
            // This value also limits how often the oldest member repeats its mastership claim after its predecessor has
            // died. A member that has not noticed the death yet rejects the claim, and the first five attempts are made
            // without a delay. A small value would therefore split the cluster.
            Map.entry("hazelcast.mastership.claim.timeout.seconds", "120"),
            // These merge settings matter only for coordinators after a network partition. Agents rejoin faster through
            // LiteMember.
            Map.entry("hazelcast.merge.first.run.delay.seconds", "30"),
            Map.entry("hazelcast.merge.next.run.delay.seconds", "10"),
            Map.entry("hazelcast.max.join.merge.target.seconds", "5"),
            Map.entry("hazelcast.invocation.retry.pause.millis", "50"),
            Map.entry("hazelcast.tcp.join.previously.joined.member.address.retention.seconds", "0"),
            // A partition holds only a few event bus addresses, so migrate it in one piece. Migrations happen when a
            // coordinator joins or leaves, which is when the other coordinators are busiest.
            Map.entry("hazelcast.partition.migration.fragments.enabled", "false"),
            Map.entry("hazelcast.partition.migration.chunks.enabled", "false"),
            Map.entry("hazelcast.graceful.shutdown.max.wait", "2"),
            Map.entry("hazelcast.health.monitoring.level", "OFF"),
            Map.entry("hazelcast.slow.operation.detector.enabled", "false"));

    private static final Map<String, String> THREAD_COUNTS = Map.of(
            "hazelcast.io.thread.count", "1",
            "hazelcast.operation.thread.count", "2",
            "hazelcast.operation.generic.thread.count", "2",
            "hazelcast.operation.response.thread.count", "1",
            "hazelcast.event.thread.count", "1",
            "hazelcast.clientengine.thread.count", "1",
            "hazelcast.clientengine.query.thread.count", "1",
            "hazelcast.clientengine.blocking.thread.count", "1");

    private HazelcastConfiguration() {}

    static Config of(BusOptions options) {
        BusMember self = options.self();
        Config config = new Config();
        config.setClusterName(CLUSTER_NAME);
        config.setLiteMember(self.role() != BusMember.Role.COORDINATOR);
        config.getMetricsConfig().setEnabled(false);
        // Even when Jet is disabled, its flow control wakes three threads ten times per second.
        config.getJetConfig().setEnabled(false).setFlowControlPeriodMs(NEVER_MILLIS);
        config.getCRDTReplicationConfig().setReplicationPeriodMillis(NEVER_MILLIS);
        PROPERTIES.forEach(config::setProperty);
        THREAD_COUNTS.forEach(config::setProperty);
        if (self.role() == BusMember.Role.AGENT) {
            // Agents send Hazelcast heartbeats less often, because each one goes to every member.
            config.setProperty("hazelcast.heartbeat.interval.seconds", "2");
        }
        config.getMemberAttributeConfig()
                .setAttribute(AddressNames.MEMBER_NAME, self.name())
                .setAttribute(AddressNames.MEMBER_ROLE, self.role().name().toLowerCase(Locale.ROOT))
                .setAttribute(AddressNames.MEMBER_ZONE, self.zone());
        config.getSerializationConfig().setJavaSerializationFilterConfig(filter());
        addVertxMaps(config);
        addNetwork(config, options);
        return config;
    }

    private static JavaSerializationFilterConfig filter() {
        return new JavaSerializationFilterConfig()
                .setDefaultsDisabled(true)
                .setWhitelist(new ClassFilter().addPrefixes(ALLOWED_PREFIXES.toArray(String[]::new)))
                .setBlacklist(new ClassFilter().addPrefixes(REFUSED_PREFIXES.toArray(String[]::new)));
    }

    /** Configures the maps of Vert.x's cluster manager as its default configuration file does. */
    private static void addVertxMaps(Config config) {
        config.addMultiMapConfig(new MultiMapConfig("__vertx.subs")
                .setBackupCount(1)
                .setValueCollectionType(MultiMapConfig.ValueCollectionType.SET));
        config.getMapConfig("__vertx.haInfo").setBackupCount(1);
        config.getMapConfig("__vertx.nodeInfo").setBackupCount(1);
    }

    /**
     * Configures a port that serves only members, and not Hazelcast clients or REST.
     *
     * <p>On a shared port, a sender retries in a busy loop while the receiving member has accepted the connection but
     * does not respond yet. If all members start together, each then uses a whole core for 10 s or more.
     */
    private static void addNetwork(Config config, BusOptions options) {
        AdvancedNetworkConfig network = config.getAdvancedNetworkConfig().setEnabled(true);
        network.setMemberEndpointConfig(new ServerSocketEndpointConfig()
                .setPort(options.port())
                .setPortAutoIncrement(false)
                .setReuseAddress(true)
                .setSocketRcvBufferSizeKb(BUFFER_KIB)
                .setSocketSendBufferSizeKb(BUFFER_KIB)
                .setSocketConnectTimeoutSeconds(1));
        // Set the local address instead of an interface: Hazelcast drops seeds that are given by name and lie outside
        // its interfaces.
        config.setProperty("hazelcast.local.localAddress", HostAddress.numeric(options.host()));
        JoinConfig join = network.getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).setConnectionTimeoutSeconds(1).setMembers(options.seeds());
    }
}
