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

/**
 * Shields a follower from the cases in which Ratis 3.3 appends entries incorrectly. docs/design/ratis.md lists the
 * cases. Stateless.
 */
final class Appends {
    private static final long POLL_MILLIS = 2;

    private Appends() {}

    /**
     * Returns the request to pass to Ratis. No other request may be delivered in between. Waits for a flush only if the
     * entries overlap the log.
     */
    static AppendEntriesRequestProto prepare(RaftServer.Division follower, AppendEntriesRequestProto sent)
            throws IOException, InterruptedException {
        AppendEntriesRequestProto request = sent.hasPreviousLog() ? sent : limitCommitIndex(sent);
        if (!overlaps(follower, request)) {
            return request;
        }
        truncate(follower.getRaftServer(), follower.getRaftLog(), request);
        awaitFlush(follower);
        return extendToConfiguration(follower, request);
    }

    /**
     * Removes the configuration from a deposed leader's snapshot. Ratis refuses such a snapshot, but would still apply
     * its voters.
     */
    static InstallSnapshotRequestProto prepare(RaftServer.Division follower, InstallSnapshotRequestProto request) {
        return request.getLeaderTerm() < follower.getInfo().getCurrentTerm()
                ? request.toBuilder().clearLastRaftConfigurationLogEntryProto().build()
                : request;
    }

    /**
     * Returns whether the entries overlap the uncommitted part of the log. Returns false for a request that Ratis will
     * refuse anyway.
     */
    private static boolean overlaps(RaftServer.Division follower, AppendEntriesRequestProto request) {
        RaftLog log = follower.getRaftLog();
        return request.getEntriesCount() > 0
                && isWritable(follower)
                && request.getEntries(0).getIndex() < log.getNextIndex()
                && request.getEntries(0).getIndex() > log.getLastCommittedIndex()
                && request.getLeaderTerm() >= follower.getInfo().getCurrentTerm()
                && ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId())
                        .equals(follower.getMemberId().getGroupId());
    }

    /**
     * Returns whether the log accepts writes. After a disk failure, the log may be closed while its server is still
     * alive.
     */
    private static boolean isWritable(RaftServer.Division follower) {
        return follower.getInfo().isAlive() && follower.getRaftLog().isOpened();
    }

    /**
     * Extends a delayed request up to the newest configuration entry, using the entries that the same leader has sent
     * since. Ratis would otherwise revert a configuration whose entry comes after the request's last entry.
     */
    private static AppendEntriesRequestProto extendToConfiguration(
            RaftServer.Division follower, AppendEntriesRequestProto request) throws IOException {
        RaftLog log = follower.getRaftLog();
        long last = request.getEntries(request.getEntriesCount() - 1).getIndex();
        long configurationIndex = follower.getRaftConf().getLogEntryIndex();
        if (configurationIndex <= last
                || !log.contains(TermIndex.valueOf(request.getLeaderTerm(), configurationIndex))) {
            return request;
        }
        AppendEntriesRequestProto.Builder longer = request.toBuilder();
        for (long index = last + 1; index <= configurationIndex; index++) {
            longer.addEntries(log.get(index));
        }
        return longer.build();
    }

    /**
     * Truncates conflicting entries with a separate request. Ratis loses the configuration in a request that also
     * truncates the log.
     */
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

    /**
     * Polls until the log is flushed. Ratis immediately acknowledges entries that it has only in memory, and offers no
     * flush notification.
     */
    private static void awaitFlush(RaftServer.Division follower) throws InterruptedException {
        RaftLog log = follower.getRaftLog();
        long last = log.getNextIndex() - 1;
        while (log.getFlushIndex() < last && isFlushIndexReliable(log) && isWritable(follower)) {
            Thread.sleep(POLL_MILLIS);
        }
    }

    /**
     * Returns whether the flush index is reliable. Installing the leader's snapshot resets the flush index to the
     * snapshot's index, even if later entries are on disk.
     */
    private static boolean isFlushIndexReliable(RaftLog log) {
        return log.getSnapshotIndex() < 0 || log.getFlushIndex() > log.getSnapshotIndex();
    }

    /**
     * Limits the commit index to the entries in the request. Ratis treats "no previous entry" as entry 0, and would
     * commit an entry that it has not compared with the leader's.
     */
    private static AppendEntriesRequestProto limitCommitIndex(AppendEntriesRequestProto request) {
        return request.toBuilder()
                .setLeaderCommit(Math.min(request.getLeaderCommit(), request.getEntriesCount() - 1))
                .build();
    }
}
