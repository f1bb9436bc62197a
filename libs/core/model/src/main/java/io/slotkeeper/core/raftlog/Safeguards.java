package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.FileReport;
import io.slotkeeper.core.safety.ReplicationHistory;
import io.slotkeeper.core.safety.StreamOffset;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The facts of a {@link Checkpoint} that allow a proof after further faults. Release 0.3 cannot read them.
 *
 * @param persistence how the processes of the primary and the replicas save their data
 * @param barred the replicas that cannot connect to the primary, and so have acknowledged nothing since the checkpoint
 * @param predecessor present until the primary has a checkpoint that its replicas have reached
 */
public record Safeguards(
        SortedMap<NodeId, Persistence> persistence, List<NodeId> barred, Optional<Predecessor> predecessor) {
    public static final Safeguards NONE = new Safeguards(new TreeMap<>(), List.of(), Optional.empty());

    /**
     * How a process saves its data.
     *
     * @param process see {@link FileReport#process}
     * @param syncsEveryWrite see {@link FileReport#syncsEveryWrite}
     * @param marker a history marker that its data had. Files without it are not this process's
     */
    public record Persistence(String process, boolean syncsEveryWrite, StreamOffset marker) {
        public static Optional<Persistence> of(DataReport report) {
            FileReport files = report.files();
            return report.history()
                    .flatMap(ReplicationHistory::last)
                    .filter(marker -> !files.process().isEmpty())
                    .map(marker -> new Persistence(files.process(), files.syncsEveryWrite(), marker.position()));
        }

        /**
         * Returns whether a later process has loaded all that this one had. A process that does not sync every write itself
         * may have loaded an RDB instead of the AOF.
         */
        public boolean isCompleteIn(DataReport later) {
            FileReport files = later.files();
            return ((syncsEveryWrite && files.syncsEveryWrite())
                            || files.orderlyPredecessors().contains(process))
                    && later.noWritesSinceStart()
                    && later.history()
                            .filter(history -> history.includes(marker))
                            .isPresent();
        }

        /** The marker moves on twice a second, which is not worth a checkpoint. */
        public boolean isLike(Persistence other) {
            return other != null && process.equals(other.process) && syncsEveryWrite == other.syncsEveryWrite;
        }
    }

    /**
     * The replication stream that the primary has continued.
     *
     * @param holders the replicas whose processes have all confirmed writes of that stream, whatever their offsets
     */
    public record Predecessor(String replicationId, List<NodeId> holders) {
        public Predecessor {
            holders = List.copyOf(holders);
        }
    }

    public Safeguards {
        persistence = Collections.unmodifiableSortedMap(new TreeMap<>(persistence));
        barred = barred.stream().sorted().toList();
    }

    /** Returns whether this knows of a process, or a way of saving, that the other does not. */
    public boolean hasNewPersistence(Safeguards other) {
        return persistence.entrySet().stream()
                .anyMatch(entry -> !entry.getValue().isLike(other.persistence.get(entry.getKey())));
    }

    public Safeguards withBarred(List<NodeId> replicas) {
        return new Safeguards(persistence, replicas, predecessor);
    }

    public Safeguards withPredecessor(String replicationId, List<NodeId> holders) {
        return new Safeguards(persistence, barred, Optional.of(new Predecessor(replicationId, holders)));
    }
}
