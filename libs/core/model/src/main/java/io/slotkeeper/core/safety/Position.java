package io.slotkeeper.core.safety;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a node holds: a path through the replication streams of a data set, and what is certain about its end.
 *
 * <p>This data contains the other's writes according to the first row that applies:
 *
 * <pre>
 * the other data                                               contained
 * is empty, or ends at an offset that this data has reached    yes
 * has unrecorded writes                                        no
 * has no marker                                                unknown
 * has a marker that this data lacks                            no
 * lacks a later marker of this data, or ends with its marker   yes
 * has an AOF whose end is known, as this data has              see {@link AofEnd}
 * ends later in the stream in which this data ends             no
 * any other                                                    unknown
 * </pre>
 *
 * <p>An election overrules these rows: data that a later primary has written is ahead of the unreplicated tail of its
 * predecessor, because the history reports that loss. No election gives up unrecorded writes. A replica that has kept running may
 * likewise replace a file of unknown end with the same marker: that is the failover which a slower restart would have caused.
 *
 * @param empty whether the node has no keys, and nothing shows that clients have deleted them
 * @param history the history marker; {@link ReplicationHistory#NONE} if the data has none
 * @param reached the offsets up to which the data contains each stream, beyond what the marker shows
 * @param ends each offset that is known to follow the last write
 * @param tail what is known about the writes after the marker
 * @param aofEnd the number of writes after the marker, if the agent has counted them
 */
public record Position(
        boolean empty,
        ReplicationHistory history,
        List<StreamOffset> reached,
        List<StreamOffset> ends,
        Tail tail,
        Optional<AofEnd> aofEnd) {

    /** What follows the last history marker. */
    public enum Tail {
        /** No write. */
        NONE,
        /** It is unknown, as for an AOF. */
        UNKNOWN,
        /** Writes of the shard's primary, or possibly such writes. */
        RECORDED,
        /** Writes in a stream that neither a marker nor the Raft log records, such as those of a second primary. */
        UNRECORDED
    }

    /** Whether some data has all writes of other data. */
    public enum Contained {
        YES,
        NO,
        UNKNOWN
    }

    public Position {
        reached = List.copyOf(reached);
        ends = List.copyOf(ends);
    }

    /** Returns how this data relates to the other. Swapping the two swaps {@code AHEAD} and {@code BEHIND}. */
    public Relation compareTo(Position other) {
        if (isForeignTo(other)) {
            return Relation.FOREIGN;
        }
        if (supersedes(other) || other.supersedes(this)) {
            return supersedes(other) ? Relation.AHEAD : Relation.BEHIND;
        }
        Contained theirs = mayReplace(other);
        Contained mine = other.mayReplace(this);
        if (theirs == Contained.YES) {
            return mine == Contained.YES ? Relation.SAME : Relation.AHEAD;
        }
        if (mine == Contained.YES) {
            return Relation.BEHIND;
        }
        return theirs == Contained.NO && mine == Contained.NO ? Relation.DIVERGED : Relation.UNKNOWN;
    }

    /** Returns whether this data has all writes of the other that no election has given up. Makes no assumption about a file. */
    public Contained provablyContains(Position other) {
        if (supersedes(other) || other.supersedes(this)) {
            return supersedes(other) ? Contained.YES : Contained.NO;
        }
        return contains(other);
    }

    /** Returns every stream that the data is known to have passed through, oldest first. */
    public Stream<String> streams() {
        return Stream.concat(history.streams(), reached.stream().map(StreamOffset::stream));
    }

    /** Unrelated streams prove nothing if neither has a marker, because an AOF stores no replication ID. */
    private boolean isForeignTo(Position other) {
        return !empty
                && !other.empty
                && (history.last().isPresent() || other.history.last().isPresent())
                && streams().noneMatch(mine -> other.streams().anyMatch(mine::equals));
    }

    /** No election separates this data from data that ends in the stream of its last marker: one primary wrote both. */
    private boolean supersedes(Position other) {
        boolean samePrimary = history.last()
                .filter(marker ->
                        other.ends.stream().anyMatch(end -> end.stream().equals(marker.idPrefix())))
                .isPresent();
        return !other.empty && other.tail != Tail.UNRECORDED && !samePrimary && history.supersedes(other.history);
    }

    private Contained mayReplace(Position other) {
        Contained known = contains(other);
        boolean failover = (tail == Tail.NONE || tail == Tail.RECORDED)
                && other.tail == Tail.UNKNOWN
                && other.history.last().isPresent();
        return known == Contained.UNKNOWN && failover ? Contained.YES : known;
    }

    private Contained contains(Position other) {
        if (other.empty || other.ends.stream().anyMatch(this::hasReached)) {
            return Contained.YES;
        }
        if (other.tail == Tail.UNRECORDED) {
            return Contained.NO;
        }
        Optional<StreamOffset> marker = other.history.last().map(ReplicationHistory.Point::position);
        if (marker.isEmpty()) {
            return endsBefore(other) ? Contained.NO : Contained.UNKNOWN;
        }
        if (!hasReached(marker.get())) {
            return Contained.NO;
        }
        if (isPast(marker.get()) || other.tail == Tail.NONE) {
            return Contained.YES;
        }
        if (other.aofEnd.equals(Optional.of(AofEnd.AT_MARKER))) {
            return Contained.YES;
        }
        if (aofEnd.isPresent() && other.aofEnd.isPresent() && history.last().equals(other.history.last())) {
            return aofEnd.get().contains(other.aofEnd.get());
        }
        return endsBefore(other) ? Contained.NO : Contained.UNKNOWN;
    }

    /** Returns whether this data provably has all writes up to the offset. */
    public boolean hasReached(StreamOffset offset) {
        return history.includes(offset) || reached.stream().anyMatch(mine -> mine.includes(offset));
    }

    /** Returns whether this data, which contains the marker, also contains whatever follows it up to the next one. */
    private boolean isPast(StreamOffset marker) {
        return reached.contains(StreamOffset.endOf(marker.stream()))
                || (history.includes(marker)
                        && !history.last().orElseThrow().position().equals(marker));
    }

    /** Called only if this data has not reached the other's end. */
    private boolean endsBefore(Position other) {
        return reached.stream()
                .anyMatch(
                        mine -> other.ends.stream().anyMatch(end -> end.stream().equals(mine.stream())));
    }
}
