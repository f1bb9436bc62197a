package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.coordinator.consensus.workaround.PeerRequests;
import io.slotkeeper.local.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.ProtoUtils;

/**
 * A Ratis server that is configured as in a coordinator. The test sends requests on behalf of its peers: c1 in term 1
 * and c2 in term 2. The peers never reply to the server.
 */
final class LoneFollower implements AutoCloseable {
    /** Runs Ratis without the workarounds, to reproduce its defects. */
    private static final boolean UNPATCHED = Boolean.getBoolean("slotkeeper.ratis.unpatched");

    /** Keeps the default of Ratis, which queues appends. */
    private static final boolean COMPOSE = Boolean.getBoolean("slotkeeper.ratis.compose");

    final RaftServer.Division division;

    private final RaftGroupId group = RaftGroupId.randomId();
    private final ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final int port = FreePorts.reserve();
    private final RaftServer server;
    private final ManagedChannel channel;
    private volatile CompletableFuture<Void> disk = CompletableFuture.completedFuture(null);

    LoneFollower(Path directory) throws IOException {
        ConsensusOptions options = new ConsensusOptions(
                "c3", new TreeMap<>(Map.of("c3", "127.0.0.1:" + port)), directory, Optional.empty(), Optional.empty());
        PeerRequests requests = new PeerRequests();
        RaftProperties properties = RatisProperties.of(options, directory, false, ConsensusTuning.DEFAULT);
        if (COMPOSE) {
            RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, true);
        }
        server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf("c3"))
                .setGroup(RaftGroup.valueOf(group, voters(3)))
                .setStateMachine(new BaseStateMachine() {
                    // The log's own flush waits for this future.
                    @Override
                    public CompletableFuture<Void> flush(long index) {
                        return disk;
                    }
                })
                .setProperties(properties)
                .setParameters(UNPATCHED ? new Parameters() : RatisProperties.connections(Optional.empty(), requests))
                .build();
        requests.deliverTo(server.getDivision(group));
        server.start();
        division = server.getDivision(group);
        channel = NettyChannelBuilder.forAddress("127.0.0.1", port)
                .proxyDetector(target -> null)
                .usePlaintext()
                .build();
    }

    private List<RaftPeer> voters(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(i -> RaftPeer.newBuilder()
                        .setId("c" + i)
                        .setAddress("127.0.0.1:" + silent.getLocalPort())
                        .build())
                .toList();
    }

    void stallDisk() {
        disk = new CompletableFuture<>();
    }

    void resumeDisk() {
        disk.complete(null);
    }

    TermIndex lastEntry() {
        return division.getRaftLog().getLastEntryTermIndex();
    }

    /** Returns a configuration entry, like the first entry of each term. */
    LogEntryProto entry(long term, long index, int voters) {
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setConfigurationEntry(
                        RaftConfigurationProto.newBuilder().addAllPeers(ProtoUtils.toRaftPeerProtos(voters(voters))))
                .build();
    }

    /**
     * Returns an AppendEntries request from the leader of the term, with {@code count} uncommitted entries from index
     * 0.
     */
    AppendEntriesRequestProto.Builder entries(long term, int count) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(from(term))
                .setLeaderTerm(term)
                .setLeaderCommit(-1)
                .addAllEntries(IntStream.range(0, count)
                        .mapToObj(index -> entry(term, index, 3))
                        .toList());
    }

    /** Sends the request in its own stream. The result is the acknowledged index, or -1 if no entry is acknowledged. */
    CompletableFuture<Long> send(AppendEntriesRequestProto.Builder request) {
        return ask(
                RaftServerProtocolServiceGrpc.newStub(channel)::appendEntries,
                request.build(),
                AppendEntriesReplyProto::getMatchIndex);
    }

    /** Sends the first chunk of a snapshot that covers the first entry. */
    CompletableFuture<InstallSnapshotResult> sendSnapshot(long term) {
        InstallSnapshotRequestProto.Builder request = InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(from(term))
                .setLeaderTerm(term)
                .setLastRaftConfigurationLogEntryProto(entry(term, 0, 3));
        request.getSnapshotChunkBuilder()
                .setTermIndex(TermIndex.valueOf(term, 0).toProto());
        return ask(
                RaftServerProtocolServiceGrpc.newStub(channel)::installSnapshot,
                request.build(),
                InstallSnapshotReplyProto::getResult);
    }

    private static <Q, A, T> CompletableFuture<T> ask(
            Function<StreamObserver<A>, StreamObserver<Q>> call, Q request, Function<A, T> extractor) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        call.apply(new StreamObserver<>() {
                    @Override
                    public void onNext(A reply) {
                        answer.complete(extractor.apply(reply));
                    }

                    @Override
                    public void onError(Throwable failure) {
                        answer.completeExceptionally(failure);
                    }

                    @Override
                    public void onCompleted() {
                        answer.cancel(false);
                    }
                })
                .onNext(request);
        return answer;
    }

    boolean votesFor(long term, TermIndex lastOfCandidate) {
        return RaftServerProtocolServiceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(20, TimeUnit.SECONDS)
                .requestVote(RequestVoteRequestProto.newBuilder()
                        .setServerRequest(from(term))
                        .setCandidateTerm(term)
                        .setCandidateLastEntry(lastOfCandidate.toProto())
                        .build())
                .getServerReply()
                .getSuccess();
    }

    private RaftRpcRequestProto.Builder from(long term) {
        return RaftRpcRequestProto.newBuilder()
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group))
                .setRequestorId(RaftPeerId.valueOf("c" + term).toByteString())
                .setReplyId(server.getId().toByteString());
    }

    @Override
    public void close() throws IOException {
        resumeDisk();
        channel.shutdownNow();
        silent.close();
        server.close();
        FreePorts.release(port);
    }
}
