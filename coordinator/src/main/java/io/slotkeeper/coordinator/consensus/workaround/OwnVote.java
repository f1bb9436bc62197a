package io.slotkeeper.coordinator.consensus.workaround;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorageMetadata;

/** The vote of a candidate for itself. Ratis 3.3 casts it, and acts on the count, without the lock of its server. Stateless. */
public final class OwnVote {
    /** On a full disk it is never written. */
    private static final long LONGEST_WRITE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private OwnVote() {}

    /** Waits while it is being written: it would replace a later term and vote that are written at the same time. */
    static void awaitWritten(RaftServer.Division server) throws IOException, InterruptedException {
        DivisionInfo info = server.getInfo();
        long begun = System.nanoTime();
        while (info.isCandidate()
                && stored(server).getTerm() < info.getCurrentTerm()
                && System.nanoTime() - begun < LONGEST_WRITE_NANOS) {
            Thread.sleep(1);
        }
    }

    /** Whether it has one in its present term. If it leads without, it has won an earlier term and been held up since. */
    public static boolean isCast(RaftServer.Division server) throws IOException {
        return stored(server)
                .equals(RaftStorageMetadata.valueOf(server.getInfo().getCurrentTerm(), server.getId()));
    }

    private static RaftStorageMetadata stored(RaftServer.Division server) throws IOException {
        return server.getRaftStorage().getMetadataFile().getMetadata();
    }
}
