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
 * Serializes the requests that can change the term or the log, as Raft assumes.
 *
 * <p>Ratis checks a leader's term under its lock, but appends outside the lock, up to half a second later. The entries
 * of a deposed leader could then replace entries that its successor has committed in the meantime. Thread-safe.
 */
public final class PeerRequests implements ServerInterceptor {
    /** The maximum wait for the lock. By then the sender has timed out, and every waiting request occupies a thread. */
    private static final long LOCK_TIMEOUT_SECONDS = 5;

    private final Lock lock = new ReentrantLock(true);

    private volatile RaftServer.Division server;

    @FunctionalInterface
    private interface Delivery {
        void run() throws IOException, InterruptedException;
    }

    /**
     * Sets the server, and must be called before the server starts. The constructor cannot take it, because the server
     * is built with this interceptor.
     */
    public void deliverTo(RaftServer.Division built) {
        server = built;
    }

    /** Delivers an election request from this process, serialized with the requests from peers. */
    public void startElection(StartLeaderElectionRequestProto request) throws IOException {
        runLocked(() -> server.getRaftServer().startLeaderElection(request));
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> ratis) {
        return new Call<>(ratis.startCall(call, headers));
    }

    private void runLocked(Delivery delivery) throws IOException {
        try {
            if (!lock.tryLock(LOCK_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException("the log has been busy with other requests for " + LOCK_TIMEOUT_SECONDS + " s");
            }
            try {
                OwnVote.awaitWritten(server);
                delivery.run();
            } finally {
                lock.unlock();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** Intercepts one call. gRPC invokes the listener from one thread at a time, and that thread may block. */
    private final class Call<Q> extends SimpleForwardingServerCallListener<Q> {
        /**
         * Whether the request can change the term or the vote. gRPC executes such a unary call when the call is
         * half-closed.
         */
        private boolean isElectionRequest;

        Call(ServerCall.Listener<Q> ratis) {
            super(ratis);
        }

        // The cast is safe: the prepared request has the same type Q as the original.
        @SuppressWarnings("unchecked")
        @Override
        public void onMessage(Q request) {
            if (request instanceof AppendEntriesRequestProto append) {
                deliver(() -> super.onMessage((Q) Appends.prepare(server, append)));
            } else if (request instanceof InstallSnapshotRequestProto snapshot) {
                deliver(() -> super.onMessage((Q) Appends.prepare(server, snapshot)));
            } else {
                // A pre-vote bypasses the lock. It changes nothing, and a request that holds the lock on another server
                // may be waiting for it.
                isElectionRequest = request instanceof StartLeaderElectionRequestProto
                        || (request instanceof RequestVoteRequestProto vote && !vote.getPreVote());
                super.onMessage(request);
            }
        }

        @Override
        public void onHalfClose() {
            if (isElectionRequest) {
                deliver(super::onHalfClose);
            } else {
                super.onHalfClose();
            }
        }

        /** Delivers under the lock. An exception ends the call, and the peer then starts a new one. */
        private void deliver(Delivery delivery) {
            try {
                runLocked(delivery);
            } catch (IOException e) {
                throw Status.UNAVAILABLE.withCause(e).asRuntimeException();
            }
        }
    }
}
