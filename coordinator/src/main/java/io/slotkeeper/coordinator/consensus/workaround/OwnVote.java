package io.slotkeeper.coordinator.consensus.workaround;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorageMetadata;

/**
 * Guards against races in a candidate's vote for itself. Ratis 3.3 casts that vote, and acts on the election result,
 * without holding the server's lock. Stateless.
 */
public final class OwnVote {
    /** Limits the wait, because the vote is never written on a full disk. */
    private static final long WRITE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private OwnVote() {}

    /**
     * Waits until the candidate's own vote is stored. That write could otherwise overwrite a later term and vote that
     * are written concurrently.
     */
    static void awaitWritten(RaftServer.Division server) throws IOException, InterruptedException {
        DivisionInfo info = server.getInfo();
        long startNanos = System.nanoTime();
        while (info.isCandidate()
                && stored(server).getTerm() < info.getCurrentTerm()
                && System.nanoTime() - startNanos < WRITE_TIMEOUT_NANOS) {
            Thread.sleep(1);
        }
    }

    /**
     * Returns whether the server has voted for itself in its current term. A leader without that vote won an earlier
     * term and has stalled since.
     */
    public static boolean isCast(RaftServer.Division server) throws IOException {
        return stored(server)
                .equals(RaftStorageMetadata.valueOf(server.getInfo().getCurrentTerm(), server.getId()));
    }

    private static RaftStorageMetadata stored(RaftServer.Division server) throws IOException {
        return server.getRaftStorage().getMetadataFile().getMetadata();
    }
}
