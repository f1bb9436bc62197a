package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.bus.access.ClusterIdentity;
import io.slotkeeper.bus.access.ClusterRole;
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

/** Ratis's settings: durable, quick to commit small records, quick to elect. Stateless. */
final class RatisProperties {
    /** A record larger than this is refused. */
    static final SizeInBytes MAX_RECORD = SizeInBytes.valueOf("1MB");

    /** The length before a record, and its checksum. */
    private static final int FRAMING_BYTES = 8;

    private static final int PREALLOCATED = 1 << 20;
    /** How a leader tries to reach a follower that fails it: ten times at once, then every 100 ms. By default it would be every 5 s. */
    private static final String APPENDER_RETRIES = "1ms,10, 100ms,1000000000";

    /** Held here, or its level would be forgotten. It tells on the console which transport it has found. */
    private static final Logger GRPC = Logger.getLogger("org.apache.ratis.thirdparty.io.grpc");

    static {
        GRPC.setLevel(Level.WARNING);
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
        // A second connection for heartbeats would have to be opened by every new leader, in its busiest moment;
        // records are small.
        GrpcConfigKeys.Server.setHeartbeatChannel(properties, false);
        setLog(properties, tuning.segmentBytes());
        setSnapshots(properties, tuning);
        setElections(properties, alone, tuning.silenceMillis());
        return properties;
    }

    /** Whoever wants to take part has to be a coordinator. */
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
                // Not the native library that is found beside it: the same as for all other connections.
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
        // The commit index is found again at a restart: writing it into the log would be a second write per commit.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // With it a follower acknowledges entries without writing them, if others from the same index on are being
        // written.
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
        // What is read from the log at a start can be served to those who resume; what is in a snapshot cannot.
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, 2);
    }

    /**
     * The longest timeout is also what a leader waits for a majority to answer: disks and processors that are busy for half a second must not
     * end its term, nor must its first second, in which everybody is busy with what was lost. One that is alone at its start has no one to wait for; it has
     * the same timeouts from then on, since others may be added.
     *
     * <p>Among others a follower that times out asks for votes in advance, and gets none while another one hears the leader: only a pause of
     * the leader itself costs it the leadership. A leader that is gone is noticed sooner, see {@link LeaderWatch}.
     */
    private static void setElections(RaftProperties properties, boolean alone, long silenceMillis) {
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(silenceMillis));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(4 * silenceMillis));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, millis(alone ? 10 : 200));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, millis(alone ? 20 : 400));
        RaftServerConfigKeys.Rpc.setRequestTimeout(properties, millis(500));
        // A leader that was paused longer than the others wait steps down before it decides anything.
        RaftServerConfigKeys.setSleepDeviationThreshold(properties, millis(alone ? 60_000 : 300));
        RaftServerConfigKeys.setCloseThreshold(properties, millis(86_400_000));
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, millis(1_500));
    }

    private static TimeDuration millis(long millis) {
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }
}
