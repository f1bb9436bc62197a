package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.coordinator.consensus.ConsensusLog.NotLeaderException;
import io.slotkeeper.coordinator.consensus.ConsensusLog.UncertainProposalException;
import io.slotkeeper.core.raftlog.ApplyOutcome;
import io.slotkeeper.core.raftlog.RecordCodec;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * Submits records directly to the Raft server of this process, without a Ratis client, and tracks them until their outcome is known.
 * Thread-safe.
 */
final class PendingProposals {
    private final ClientId client = ClientId.randomId();
    private final AtomicLong nextCall = new AtomicLong();
    private final Map<Long, Proposal> waiting = new ConcurrentHashMap<>();
    private final long timeoutMillis;

    /** A proposal that is waiting for its outcome. */
    private static final class Proposal {
        final CompletableFuture<ApplyOutcome> outcome = new CompletableFuture<>();
        volatile boolean inLog;
    }

    PendingProposals(long timeoutMillis) {
        this.timeoutMillis = timeoutMillis;
    }

    /** Implements {@link ConsensusLog#propose}. */
    CompletionStage<ApplyOutcome> propose(
            RaftServer server, RaftGroupId group, SlotMapRecord record, Supplier<Optional<String>> leader) {
        long call = nextCall.incrementAndGet();
        Proposal proposal = new Proposal();
        waiting.put(call, proposal);
        CompletableFuture.delayedExecutor(timeoutMillis, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> timeOut(call));
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(server.getId())
                .setGroupId(group)
                .setCallId(call)
                .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(RecordCodec.encode(record))))
                .setType(RaftClientRequest.writeRequestType())
                .build();
        try {
            // The division accepts a request on the caller's thread. The server would pass it to another thread and
            // wait for it.
            RaftClientAsynchronousProtocol target =
                    server.getDivision(group) instanceof RaftClientAsynchronousProtocol direct ? direct : server;
            // A success is reported when the record is applied.
            var _ = target.submitClientRequestAsync(request).whenComplete((reply, error) -> {
                if (error != null || !reply.isSuccess()) {
                    failed(call, error != null ? error : reply.getException(), leader.get());
                }
            });
        } catch (IOException e) {
            failed(call, e, leader.get());
        }
        return proposal.outcome.minimalCompletionStage();
    }

    void enteredLog(RaftClientRequest request) {
        find(request).ifPresent(proposal -> proposal.inLog = true);
    }

    void applied(RaftClientRequest request, ApplyOutcome outcome) {
        find(request).ifPresent(proposal -> {
            waiting.remove(request.getCallId());
            proposal.outcome.complete(outcome);
        });
    }

    /**
     * Fails a proposal that Ratis has refused or abandoned. The record is definitely not committed only if it never
     * entered the log.
     */
    private void failed(long call, Throwable cause, Optional<String> leader) {
        Proposal proposal = waiting.remove(call);
        if (proposal != null) {
            proposal.outcome.completeExceptionally(
                    proposal.inLog
                            ? new UncertainProposalException(
                                    "leadership was lost while the proposal was in the log; read the state before retrying",
                                    cause)
                            : new NotLeaderException(leader));
        }
    }

    private void timeOut(long call) {
        Proposal proposal = waiting.remove(call);
        if (proposal != null) {
            proposal.outcome.completeExceptionally(new UncertainProposalException(
                    "the proposal was not committed within " + timeoutMillis
                            + " ms, but may be committed later; read the state before retrying",
                    null));
        }
    }

    /** Fails all pending proposals at shutdown. */
    void close() {
        waiting.keySet().forEach(call -> failed(call, null, Optional.empty()));
    }

    private Optional<Proposal> find(RaftClientRequest request) {
        return request != null && request.getClientId().equals(client)
                ? Optional.ofNullable(waiting.get(request.getCallId()))
                : Optional.empty();
    }
}
