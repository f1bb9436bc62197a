package io.slotkeeper.coordinator.consensus;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.ProtoUtils;

/** Keeps a follower from the cases in which Ratis 3.3 appends wrongly; docs/design/consensus.md lists them. Stateless. */
final class Appends {
    private static final long LOOK_MILLIS = 2;

    private Appends() {}

    /** Returns what Ratis is to get next, with no other request in between. Waits for the disk only if the entries overlap the log. */
    static AppendEntriesRequestProto prepare(RaftServer server, AppendEntriesRequestProto request)
            throws IOException, InterruptedException {
        Optional<RaftServer.Division> follower = overlapped(server, request);
        if (follower.isPresent()) {
            truncate(server, follower.get().getRaftLog(), request);
            awaitFlush(follower.get());
        }
        return request.hasPreviousLog() ? request : committingOnlyItsOwn(request);
    }

    /** Empty also for a request that Ratis is going to refuse, with its own reason. */
    private static Optional<RaftServer.Division> overlapped(RaftServer server, AppendEntriesRequestProto request) {
        if (request.getEntriesCount() == 0) {
            return Optional.empty();
        }
        try {
            return Optional.of(server.getDivision(
                            ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId())))
                    .filter(division -> division.getInfo().isAlive()
                            && request.getLeaderTerm() >= division.getInfo().getCurrentTerm())
                    .filter(division -> request.getEntries(0).getIndex()
                            < division.getRaftLog().getNextIndex());
        } catch (IOException otherGroup) {
            return Optional.empty();
        }
    }

    /** By a request of its own: Ratis forgets the voters that a request names if it truncates the log for it. */
    private static void truncate(RaftServer server, RaftLog log, AppendEntriesRequestProto request) throws IOException {
        List<LogEntryProto> entries = request.getEntriesList();
        OptionalInt conflict = IntStream.range(0, entries.size())
                .filter(i -> conflicts(log, entries.get(i)))
                .findFirst();
        if (conflict.isPresent()) {
            server.appendEntries(request.toBuilder()
                    .clearEntries()
                    .addAllEntries(entries.subList(0, conflict.getAsInt() + 1))
                    .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
                    .build());
        }
    }

    private static boolean conflicts(RaftLog log, LogEntryProto entry) {
        TermIndex held = log.getTermIndex(entry.getIndex());
        return held != null && held.getTerm() != entry.getTerm();
    }

    /** Ratis acknowledges at once what it has in memory, and tells nobody of a flush. */
    private static void awaitFlush(RaftServer.Division follower) throws InterruptedException {
        RaftLog log = follower.getRaftLog();
        long last = log.getNextIndex() - 1;
        // A leader's snapshot sets the flush index back to its own, whatever is on the disk behind it.
        while (log.getFlushIndex() < last
                && log.getFlushIndex() > log.getSnapshotIndex()
                && follower.getInfo().isAlive()) {
            Thread.sleep(LOOK_MILLIS);
        }
    }

    /** Ratis takes "no previous entry" for entry 0, and would commit one that it has not compared with the leader's. */
    private static AppendEntriesRequestProto committingOnlyItsOwn(AppendEntriesRequestProto request) {
        return request.toBuilder()
                .setLeaderCommit(Math.min(request.getLeaderCommit(), request.getEntriesCount() - 1))
                .build();
    }
}
