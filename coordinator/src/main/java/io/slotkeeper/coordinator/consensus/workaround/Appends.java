package io.slotkeeper.coordinator.consensus.workaround;

import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.ProtoUtils;

/** Keeps a follower from the cases in which Ratis 3.3 appends wrongly; docs/design/ratis.md lists them. Stateless. */
final class Appends {
    private static final long LOOK_MILLIS = 2;

    private Appends() {}

    /** Returns what Ratis is to get next, with no other request in between. Waits for the disk only if the entries overlap the log. */
    static AppendEntriesRequestProto prepare(RaftServer.Division follower, AppendEntriesRequestProto sent)
            throws IOException, InterruptedException {
        AppendEntriesRequestProto request = sent.hasPreviousLog() ? sent : committingOnlyItsOwn(sent);
        if (!overlaps(follower, request)) {
            return request;
        }
        truncate(follower.getRaftServer(), follower.getRaftLog(), request);
        awaitFlush(follower);
        return reachingTheVoters(follower, request);
    }

    /** Ratis refuses the snapshot of a deposed leader, and yet takes its voters. */
    static InstallSnapshotRequestProto prepare(RaftServer.Division follower, InstallSnapshotRequestProto request) {
        return request.getLeaderTerm() < follower.getInfo().getCurrentTerm()
                ? request.toBuilder().clearLastRaftConfigurationLogEntryProto().build()
                : request;
    }

    /** Not if Ratis is going to refuse it, with its own reason. */
    private static boolean overlaps(RaftServer.Division follower, AppendEntriesRequestProto request) {
        RaftLog log = follower.getRaftLog();
        return request.getEntriesCount() > 0
                && isWriting(follower)
                && request.getEntries(0).getIndex() < log.getNextIndex()
                && request.getEntries(0).getIndex() > log.getLastCommittedIndex()
                && request.getLeaderTerm() >= follower.getInfo().getCurrentTerm()
                && ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId())
                        .equals(follower.getMemberId().getGroupId());
    }

    /** A log whose disk has failed may be closed while its server still lives. */
    private static boolean isWriting(RaftServer.Division follower) {
        return follower.getInfo().isAlive() && follower.getRaftLog().isOpened();
    }

    /** Ratis forgets voters that the log names behind a request. One that was overtaken is continued with what the same leader has sent since. */
    private static AppendEntriesRequestProto reachingTheVoters(
            RaftServer.Division follower, AppendEntriesRequestProto request) throws IOException {
        RaftLog log = follower.getRaftLog();
        long last = request.getEntries(request.getEntriesCount() - 1).getIndex();
        long voters = follower.getRaftConf().getLogEntryIndex();
        if (voters <= last || !log.contains(TermIndex.valueOf(request.getLeaderTerm(), voters))) {
            return request;
        }
        AppendEntriesRequestProto.Builder longer = request.toBuilder();
        for (long index = last + 1; index <= voters; index++) {
            longer.addEntries(log.get(index));
        }
        return longer.build();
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
        while (log.getFlushIndex() < last && knowsItsFlush(log) && isWriting(follower)) {
            Thread.sleep(LOOK_MILLIS);
        }
    }

    /** A leader's snapshot sets the flush index back to its own, whatever is on the disk behind it. */
    private static boolean knowsItsFlush(RaftLog log) {
        return log.getSnapshotIndex() < 0 || log.getFlushIndex() > log.getSnapshotIndex();
    }

    /** Ratis takes "no previous entry" for entry 0, and would commit one that it has not compared with the leader's. */
    private static AppendEntriesRequestProto committingOnlyItsOwn(AppendEntriesRequestProto request) {
        return request.toBuilder()
                .setLeaderCommit(Math.min(request.getLeaderCommit(), request.getEntriesCount() - 1))
                .build();
    }
}
