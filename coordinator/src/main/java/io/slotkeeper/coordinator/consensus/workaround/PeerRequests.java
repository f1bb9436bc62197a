package io.slotkeeper.coordinator.consensus.workaround;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Hands Ratis the requests that can change its term or log one at a time, as Raft assumes. Ratis checks a leader's term under its lock and appends
 * outside of it, up to half a second later: the entries of a deposed leader would replace those that its successor has committed meanwhile.
 * Thread-safe.
 */
public final class PeerRequests implements ServerInterceptor {
    /** Its sender has long given up, and each request that waits has a thread. */
    private static final long LONGEST_WAIT_SECONDS = 5;

    private final Lock turn = new ReentrantLock(true);

    private volatile RaftServer.Division server;

    @FunctionalInterface
    private interface Delivery {
        void run() throws IOException, InterruptedException;
    }

    /** Before the server starts; it is built with this. */
    public void deliverTo(RaftServer.Division built) {
        server = built;
    }

    /** For a request that comes from this process. */
    public void startElection(StartLeaderElectionRequestProto request) throws IOException {
        inTurn(() -> server.getRaftServer().startLeaderElection(request));
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> ratis) {
        return new Call<>(ratis.startCall(call, headers));
    }

    private void inTurn(Delivery delivery) throws IOException {
        try {
            if (!turn.tryLock(LONGEST_WAIT_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException("the log has been busy with other requests for " + LONGEST_WAIT_SECONDS + " s");
            }
            try {
                OwnVote.awaitWritten(server);
                delivery.run();
            } finally {
                turn.unlock();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** gRPC calls it on one thread at a time, which may wait. */
    private final class Call<Q> extends SimpleForwardingServerCallListener<Q> {
        /** A call of one request is carried out when it is half closed. */
        private boolean elects;

        Call(ServerCall.Listener<Q> ratis) {
            super(ratis);
        }

        // Q is the type of the request that was prepared.
        @SuppressWarnings("unchecked")
        @Override
        public void onMessage(Q request) {
            if (request instanceof AppendEntriesRequestProto append) {
                deliver(() -> super.onMessage((Q) Appends.prepare(server, append)));
            } else if (request instanceof InstallSnapshotRequestProto snapshot) {
                deliver(() -> super.onMessage((Q) Appends.prepare(server, snapshot)));
            } else {
                // A vote in advance changes nothing, and the request whose turn it is elsewhere may wait for it.
                elects = request instanceof StartLeaderElectionRequestProto
                        || (request instanceof RequestVoteRequestProto vote && !vote.getPreVote());
                super.onMessage(request);
            }
        }

        @Override
        public void onHalfClose() {
            if (elects) {
                deliver(super::onHalfClose);
            } else {
                super.onHalfClose();
            }
        }

        /** What is thrown ends the call, and the peer begins another. */
        private void deliver(Delivery delivery) {
            try {
                inTurn(delivery);
            } catch (IOException e) {
                throw Status.UNAVAILABLE.withCause(e).asRuntimeException();
            }
        }
    }
}
