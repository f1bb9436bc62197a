package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.coordinator.consensus.PendingProposals.Proposal;
import io.slotkeeper.core.raftlog.ApplyOutcome;
import io.slotkeeper.core.raftlog.RecordCodec;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/** Submits records directly to the Raft server of this process, without a Ratis client. Thread-safe. */
final class Proposer {
    private final RaftServer server;
    private final RaftGroupId group;
    private final PendingProposals proposals;
    private final Supplier<Optional<String>> leader;

    Proposer(RaftServer server, RaftGroupId group, PendingProposals proposals, Supplier<Optional<String>> leader) {
        this.server = server;
        this.group = group;
        this.proposals = proposals;
        this.leader = leader;
    }

    /** Implements {@link ConsensusLog#propose}. */
    CompletionStage<ApplyOutcome> propose(SlotMapRecord record) {
        Proposal proposal = proposals.begin();
        try {
            // The outcome is delivered through the proposal, so the returned future is not needed.
            var _ = requestTarget()
                    .submitClientRequestAsync(requestFor(proposal, record))
                    .whenComplete((reply, error) -> onReply(proposal, reply, error));
        } catch (IOException e) {
            proposals.failed(proposal, e, leader.get());
        }
        return proposal.outcome().minimalCompletionStage();
    }

    /**
     * Returns the group's division if possible, because it accepts a request on the caller's thread. The server would
     * pass the request to another thread and wait for it.
     */
    private RaftClientAsynchronousProtocol requestTarget() throws IOException {
        return server.getDivision(group) instanceof RaftClientAsynchronousProtocol direct ? direct : server;
    }

    /** Reports a failure. A success has already been reported when the record was applied. */
    private void onReply(Proposal proposal, RaftClientReply reply, Throwable error) {
        if (error != null) {
            proposals.failed(proposal, error, leader.get());
        } else if (!reply.isSuccess()) {
            proposals.failed(proposal, reply.getException(), leader.get());
        }
    }

    private RaftClientRequest requestFor(Proposal proposal, SlotMapRecord record) {
        return RaftClientRequest.newBuilder()
                .setClientId(proposals.client())
                .setServerId(server.getId())
                .setGroupId(group)
                .setCallId(proposal.call())
                .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(RecordCodec.encode(record))))
                .setType(RaftClientRequest.writeRequestType())
                .build();
    }
}
