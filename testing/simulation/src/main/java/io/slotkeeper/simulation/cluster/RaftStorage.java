package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.simulation.machine.FakeProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The term, vote and log of a {@link RaftMember}. Changes take effect in memory, and reach the disk after a delay. */
final class RaftStorage {
    private Disk disk;
    private Disk memory;
    private int diskLength;
    private long diskFreeNanos;

    /** The persistent state, which survives a crash once it is written. */
    private record Disk(long term, RaftMember vote, List<RaftMember.Entry> log) {
        Disk with(long newTerm, RaftMember newVote) {
            return new Disk(newTerm, newVote, log);
        }

        Disk with(List<RaftMember.Entry> newLog) {
            return new Disk(term, vote, newLog);
        }
    }

    /** Starts in term 1 with these entries on disk. */
    void begin(List<RaftMember.Entry> committed) {
        disk = new Disk(1, null, List.copyOf(committed));
        reload();
    }

    /** Replaces the disk with one that holds only these entries. */
    void loseDisk(List<RaftMember.Entry> firstEntries) {
        disk = new Disk(0, null, firstEntries);
    }

    /** Drops everything that is not on disk. */
    void reload() {
        memory = disk;
        diskLength = memory.log.size();
    }

    long term() {
        return memory.term;
    }

    /** Returns the member that got this member's vote in the current term; null if there is none. */
    RaftMember vote() {
        return memory.vote;
    }

    List<RaftMember.Entry> log() {
        return memory.log;
    }

    /** Returns the number of log entries that are on disk. */
    int diskLength() {
        return diskLength;
    }

    long lastTerm() {
        return memory.log.isEmpty() ? 0 : memory.log.get(memory.log.size() - 1).term();
    }

    boolean isNotNewerThan(long otherTerm, int otherLength) {
        return lastTerm() == otherTerm ? memory.log.size() <= otherLength : lastTerm() < otherTerm;
    }

    void setTerm(long term, RaftMember vote) {
        memory = memory.with(term, vote);
    }

    /** Appends an entry of the current term. */
    void append(Optional<SlotMapRecord> record) {
        List<RaftMember.Entry> log = new ArrayList<>(memory.log);
        log.add(new RaftMember.Entry(memory.term, record));
        memory = memory.with(log);
    }

    /** Writes the current state to disk, and runs the callback when the write completes, at {@code dueNanos} or later. */
    void persist(FakeProcess process, long dueNanos, Runnable callback) {
        Disk written = memory;
        // Writes complete in order, even if the disk has become faster in between.
        diskFreeNanos = Math.max(diskFreeNanos, dueNanos);
        process.at(diskFreeNanos, () -> {
            disk = written;
            diskLength = commonLength(written.log);
            callback.run();
        });
    }

    /**
     * Appends the entries and returns whether the log changed. An old message never truncates entries that a newer
     * message has added.
     */
    boolean appendEntries(int from, List<RaftMember.Entry> entries) {
        for (int i = 0; i < entries.size(); i++) {
            int at = from + i;
            boolean same = at < memory.log.size()
                    && memory.log.get(at).term() == entries.get(i).term();
            if (!same) {
                List<RaftMember.Entry> log = new ArrayList<>(memory.log.subList(0, at));
                log.addAll(entries.subList(i, entries.size()));
                memory = memory.with(log);
                diskLength = Math.min(diskLength, at);
                return true;
            }
        }
        return false;
    }

    /** Returns the length of the prefix of the in-memory log that is on disk. */
    private int commonLength(List<RaftMember.Entry> written) {
        int length = Math.min(written.size(), memory.log.size());
        while (length > 0 && !written.get(length - 1).equals(memory.log.get(length - 1))) {
            length--;
        }
        return length;
    }
}
