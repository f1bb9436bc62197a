package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.bus.access.ClusterIdentity;
import io.slotkeeper.bus.access.ClusterRole;
import io.slotkeeper.coordinator.consensus.workaround.PeerNames;
import io.slotkeeper.coordinator.consensus.workaround.PeerRequests;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/**
 * Builds the Ratis configuration, tuned for durability, fast commits of small records and fast elections. Stateless.
 */
final class RatisProperties {
    /** The maximum size of a record. Larger records are refused. */
    static final SizeInBytes MAX_RECORD = SizeInBytes.valueOf("1MB");

    /** The size of a record's length prefix and checksum. */
    private static final int FRAMING_BYTES = 8;

    private static final int PREALLOCATED = 1 << 20;
    /**
     * The leader's retry policy for an unreachable follower: ten immediate retries, then one every 100 ms. The default
     * interval would be 5 s.
     */
    private static final String APPENDER_RETRIES = "1ms,10, 100ms,1000000000";

    /**
     * A strong reference that keeps the logger's level from being garbage-collected. At its default level, gRPC prints
     * the detected transport to the console.
     */
    private static final Logger GRPC = Logger.getLogger("org.apache.ratis.thirdparty.io.grpc");

    static {
        GRPC.setLevel(Level.WARNING);
        PeerNames.register();
    }

    private RatisProperties() {}

    static RaftProperties of(ConsensusOptions options, Path storage, boolean alone, ConsensusTuning tuning) {
        RaftProperties properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(properties, List.of(storage.toFile()));
        GrpcConfigKeys.Server.setHost(properties, options.host());
        GrpcConfigKeys.Server.setPort(properties, options.port());
        GrpcConfigKeys.Client.setHost(properties, options.host());
        GrpcConfigKeys.Client.setPort(properties, options.port());
        GrpcConfigKeys.Admin.setHost(properties, options.host());
        GrpcConfigKeys.Admin.setPort(properties, options.port());
        // Every new leader would have to open a separate heartbeat connection at its busiest moment. Records are small,
        // so one connection is enough.
        GrpcConfigKeys.Server.setHeartbeatChannel(properties, false);
        setLog(properties, tuning.segmentBytes());
        setSnapshots(properties, tuning);
        setElections(properties, alone, tuning.electionTimeoutMillis());
        return properties;
    }

    /** Returns the connection parameters. With certificates, every peer must authenticate as a coordinator. */
    static Parameters connections(Optional<ClusterIdentity> identity, PeerRequests requests) {
        Parameters parameters = new Parameters();
        GrpcConfigKeys.Server.setServicesCustomizer(parameters, (server, services) -> server.intercept(requests));
        identity.ifPresent(own -> GrpcConfigKeys.TLS.setConf(parameters, tls(own)));
        return parameters;
    }

    static GrpcTlsConfig tls(ClusterIdentity own) {
        return GrpcTlsConfig.newBuilder()
                .setKeyManager(own.keys())
                .setTrustManager(own.trust(ClusterRole.COORDINATOR))
                .setMutualTls(true)
                // Use the JDK's TLS like all other connections, not the native library on the class path.
                .setSslProvider(SslProvider.JDK)
                .build();
    }

    private static void setLog(RaftProperties properties, int segmentBytes) {
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(segmentBytes));
        RaftServerConfigKeys.Log.setPreallocatedSize(
                properties, SizeInBytes.valueOf(Math.min(segmentBytes, PREALLOCATED)));
        RaftServerConfigKeys.Log.setWriteBufferSize(
                properties, SizeInBytes.valueOf(MAX_RECORD.getSize() + FRAMING_BYTES));
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, MAX_RECORD);
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, APPENDER_RETRIES);
        // The commit index is recovered at a restart. Storing it in the log would add a second write per commit.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // With this feature on, a follower acknowledges entries without writing them while other entries from the same
        // index are being written.
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, false);
        RaftServerConfigKeys.Log.setAsyncFlushEnabled(properties, false);
        RaftServerConfigKeys.Log.setCorruptionPolicy(properties, RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
    }

    private static void setSnapshots(RaftProperties properties, ConsensusTuning tuning) {
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, tuning.snapshotEvery());
        RaftServerConfigKeys.Snapshot.setCreationGap(properties, 1);
        // Take no snapshot at shutdown: changes replayed from the log at startup can be sent to resuming subscribers,
        // but changes in a snapshot cannot.
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, 2);
    }

    /**
     * Sets the election timeouts.
     *
     * <p>The maximum timeout is also how long a leader waits for responses from a quorum. A disk or CPU that is busy
     * for half a second must not end the leader's term. Neither must the leader's first second, in which all processes
     * are busy recovering from the failure. A single coordinator elects itself immediately at startup, but uses the
     * normal timeouts afterwards, because more coordinators may be added.
     *
     * <p>In a group, a follower that times out requests a pre-vote, which fails while another follower is in contact
     * with the leader. So only a pause of the leader itself costs it the leadership. {@link LeaderWatch} detects a
     * leader whose process is down sooner.
     */
    private static void setElections(RaftProperties properties, boolean alone, long electionTimeoutMillis) {
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(electionTimeoutMillis));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(4 * electionTimeoutMillis));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, millis(alone ? 10 : 200));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, millis(alone ? 20 : 400));
        RaftServerConfigKeys.Rpc.setRequestTimeout(properties, millis(500));
        // A leader that was paused for longer than the election timeout steps down before it makes any decision.
        RaftServerConfigKeys.setSleepDeviationThreshold(properties, millis(alone ? 60_000 : 300));
        RaftServerConfigKeys.setCloseThreshold(properties, millis(86_400_000));
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, millis(1_500));
    }

    private static TimeDuration millis(long millis) {
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }
}
