package io.slotkeeper.core.lease;

import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.EndorseRequest;
import io.slotkeeper.core.protocol.Lineage;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.Rank;
import java.util.Optional;

/** What an agent remembers of its node's data, of this process and of the one before it, and when a primary's data may be marked as newer. */
public final class DataMemory {
    private static final long ROUND_NANOS = 1_000_000_000;
    private static final long LEAST_NANOS = 50_000_000;
    private static final long SOON_NANOS = 200_000_000;
    /** Half a second with the heartbeat that follows. Two files of the same note pass for alike. */
    private static final long WRITTEN_NANOS = 450_000_000;
    /** A process that is older when its agent first sees it may have served before it lost touch with the cluster. */
    private static final long YOUNG_SECONDS = 60;

    private final LastWrite lastWrite = new LastWrite();

    private Optional<DataReport> newest = Optional.empty();
    /** Of the process before the present one. */
    private Lineage former = Lineage.NONE;
    /** What the node said last. */
    private Optional<NodeView> seen = Optional.empty();
    /** Its replication offset when it was last asked about its data. */
    private long toldOffset;
    /** The present process has read a dump that ends before what the one before it had reached. */
    private boolean beganEarlier;
    /** The present process took the place of a primary, and does not say where its data comes from. */
    private boolean beganAnywhere;
    /** The present process has refused writes whenever it was seen, at first because it had just started. */
    private boolean untouched;
    /** The newest election after which a leader let the node's data count. */
    private long election;
    /** The newest election of another node after which a leader had the node go on. */
    private long outlived;

    private Optional<Note> lastNote = Optional.empty();

    /** What this agent has written into the data of a process. */
    private record Note(String runId, String replicationId, Lineage lineage) {}

    /** The node has answered. */
    public void seen(NodeView view) {
        boolean known =
                seen.filter(before -> before.runId().equals(view.runId())).isPresent();
        untouched = view.isUnproven() && (known ? untouched && view.refusesWrites() : !view.clusterOk());
        lastWrite.reached(view.replicationId(), view.offset());
        if (seen.filter(before -> !before.runId().equals(view.runId())).isPresent()) {
            beganEarlier = lacksWritesOf(view, seen.get());
            beganAnywhere = seen.get().role() == NodeRole.PRIMARY
                    && !view.replicationId().equals(seen.get().replicationId())
                    && view.resumed().replicationId().isEmpty();
        }
        seen = Optional.of(view);
        outlived = view.role() == NodeRole.PRIMARY ? outlived : 0;
    }

    /**
     * A leader's order is carried out. Some of them say that the node's data counts, and since which election.
     *
     * @param epoch {@link Rank} of the order's shard epoch: the election's own, or the next one's
     */
    public void ordered(Order order, long epoch) {
        if (order instanceof Order.Promote) {
            election = Math.max(election, epoch);
        } else if (order instanceof Order.AllowSync) {
            election = Math.max(election, epoch - 1);
        } else if (order instanceof Order.ResumeWrites resume && !resume.onceReplica()) {
            outlived = Math.max(outlived, epoch);
        } else if (order instanceof Order.Unfence) {
            outlived = Math.max(outlived, epoch - 1);
        } else if (order instanceof Order.Retire) {
            // Its next shard counts elections of its own.
            election = 0;
            outlived = 0;
            lastNote = Optional.empty();
        } else if (order instanceof Order.Release) {
            lastNote = Optional.empty();
        }
    }

    /** Whether a new process goes on with the history of the one before, or names a dump's as its former one. */
    private static boolean lacksWritesOf(NodeView view, NodeView before) {
        if (view.role() != NodeRole.PRIMARY || before.role() != NodeRole.PRIMARY) {
            return false;
        }
        boolean sameHistory = view.replicationId().equals(before.replicationId());
        String dump = view.resumed().replicationId();
        return sameHistory
                ? view.offset() < before.offset()
                : !dump.isEmpty()
                        && (!dump.equals(before.replicationId())
                                || before.offset() >= view.resumed().offset());
    }

    /**
     * The node was asked about its data.
     *
     * @param offset its replication offset in that moment
     * @return the report, with what the node cannot tell by itself
     */
    public DataReport told(DataReport report, long offset) {
        untouched &= newest.isPresent() || report.uptimeSeconds() <= YOUNG_SECONDS;
        lastWrite.reached(report.replicationId(), offset);
        if (newest.filter(before -> !before.runId().equals(report.runId())).isPresent()) {
            former = newest.flatMap(DataReport::lineage).orElse(Lineage.NONE);
        }
        newest = Optional.of(report.with(mayHoldMoreThan(report.lineage()), untouched));
        toldOffset = seen.map(NodeView::offset).orElse(0L);
        return newest.get();
    }

    private boolean mayHoldMoreThan(Optional<Lineage> noted) {
        return seen.filter(NodeView::synced).isPresent()
                && noted.filter(lineage -> !lastWrite.isNoteOf(lineage)).isPresent();
    }

    /**
     * What a primary says to its replicas' agents while it has served nothing of a file that does not say where it ends. Its history changes when the
     * first replica connects, its lineage does not; one that is not known yet covers nothing.
     */
    public Optional<EndorseRequest.Restart> restart() {
        return seen.filter(view -> untouched && view.resumed().replicationId().isEmpty())
                .map(view -> new EndorseRequest.Restart(
                        view.replicationId(),
                        newest.filter(report -> report.runId().equals(view.runId()))
                                .flatMap(DataReport::lineage)
                                .orElse(Lineage.NONE)
                                .text()));
    }

    /** Whether a replica may hold writes that the file of its restarted primary lacks. A link that looks up has yet to be found broken. */
    public boolean mayHoldMoreThan(EndorseRequest.Restart primary) {
        Optional<NodeView> replica = seen.filter(view ->
                view.synced() && view.keys() > 0 && !view.replicationId().equals(primary.history()));
        if (replica.isEmpty()) {
            return false;
        }
        if (replica.get().linkUp() || newest.isEmpty() || isOutdated(replica.get())) {
            return true;
        }
        Lineage file = Lineage.parse(primary.lineage());
        Optional<Lineage> own = newest.get().lineage();
        return own.isPresent() && (!file.covers(own.get()) || (own.get().covers(file) && mayHoldMoreThan(own)));
    }

    /**
     * Whether the node is to be asked: another process or history is there, a replica's link has just broken, its data does not say yet that a
     * leader has let it count, or it is time, which is sooner for a primary that has passed writes on.
     *
     * @param nanos since it was last asked
     */
    public boolean isDue(NodeView view, long nanos) {
        return nanos >= ROUND_NANOS
                || newest.filter(report -> report.isAbout(view)).isEmpty()
                || (nanos >= LEAST_NANOS && isOutdated(view))
                || (nanos >= SOON_NANOS && mayNote(view) && isUnmarked())
                || (nanos >= WRITTEN_NANOS && mayNote(view) && view.offset() != toldOffset);
    }

    /** A replica's link is down, and may have brought something since it was asked: it may even have been down then, too. */
    private boolean isOutdated(NodeView view) {
        return newest.orElseThrow().isOutdated(view)
                || (view.synced() && !view.linkUp() && view.offset() != toldOffset);
    }

    /** Whether its data does not say yet how new it is: if all nodes died now, nobody could tell. */
    public boolean isUnmarked() {
        return newest.flatMap(DataReport::lineage)
                .filter(lineage -> lineage.election() < election || lineage.outlived() < outlived)
                .isPresent();
    }

    /** The newest election after which the node's data counted, noted in it or not. */
    public long newestElection() {
        return Math.max(Math.max(election, outlived), notedElection());
    }

    /** The same, as far as the data says so itself. */
    public long notedElection() {
        return newest.flatMap(DataReport::lineage).map(Lineage::newestElection).orElse(0L);
    }

    /** What was told last. */
    public Optional<DataReport> newest() {
        return newest;
    }

    /**
     * Whether a process came back with less than the one before it held, has yet to say, or cannot: a replica may hold the rest.
     *
     * @param runId the process
     */
    public boolean isOlder(String runId) {
        if (beganEarlier && seen.filter(view -> view.runId().equals(runId)).isPresent()) {
            return true;
        }
        if (newest.isEmpty()) {
            return false;
        }
        Optional<Lineage> known = newest.get().lineage();
        if (known.isEmpty()) {
            return beganAnywhere
                    && seen.filter(view -> view.runId().equals(runId)).isPresent();
        }
        return newest.get().runId().equals(runId)
                ? !known.get().covers(former)
                : known.get().last().isPresent();
    }

    /**
     * While a primary that has started holds back copies nobody has decided yet whether its data counts: were it noted as newer, nobody could
     * tell any more.
     */
    public static boolean mayNote(NodeView view) {
        return view.role() == NodeRole.PRIMARY
                && !view.slots().isEmpty()
                && view.configured()
                && !view.fenced()
                && !view.isUnproven();
    }

    /** The note for what a primary has written since the last one, whatever {@code FUNCTION FLUSH} or {@code RESTORE} has made of that. */
    public Lineage next(String replicationId, long offset) {
        String runId = newest.map(DataReport::runId).orElse("");
        Lineage next = lastNote.filter(note ->
                        note.runId().equals(runId) && note.replicationId().equals(replicationId))
                .map(Note::lineage)
                .or(() -> newest.flatMap(DataReport::lineage))
                .orElse(Lineage.NONE)
                .reached(replicationId, offset, election)
                .outliving(outlived);
        lastNote = Optional.of(new Note(runId, replicationId, next));
        return next;
    }
}
