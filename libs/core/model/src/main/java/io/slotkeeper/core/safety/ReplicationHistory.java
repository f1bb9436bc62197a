package io.slotkeeper.core.safety;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The replication history of a node's data: the replication ids that the data has passed through, oldest first, each
 * with the highest known offset.
 *
 * <p>The primary's agent writes this history into the data itself; each such write is a marker. The history
 * therefore travels with the data to a replica, an RDB, an AOF or a restored volume, and shows how old that data is.
 * Redis itself remembers only one previous replication id, and saves it only in an RDB.
 *
 * @param points at most {@link #MAX_POINTS} entries; empty if the data has no marker yet
 * @param survivedElection the fencing token of the newest election of another node that this data's primary survived, for
 *     example because the candidate died during its promotion; 0 if there is none. Earlier releases ignore it
 */
public record ReplicationHistory(List<Point> points, long survivedElection) {
    /**
     * The maximum number of entries. Beyond it the oldest entries are dropped, except the first, which shows that even
     * very old data belongs to the same shard.
     */
    public static final int MAX_POINTS = 16;

    /** The history of data without any marker. */
    public static final ReplicationHistory NONE = new ReplicationHistory(List.of(), 0);

    private static final String SURVIVED_PREFIX = "outlived=";
    private static final Pattern SURVIVED_ELECTION = Pattern.compile(SURVIVED_PREFIX + "([1-8][0-9]{18}|[0-9]{1,18})");
    private static final Pattern POINT = Pattern.compile("([0-9a-f]{12}):([0-9]{1,18}):([1-8][0-9]{18}|[0-9]{1,18})");

    /**
     * The progress of the data under one replication id.
     *
     * @param idPrefix the first digits of {@code master_replid}. A primary generates a new id when it starts and when it
     *     is promoted
     * @param offset the offset in bytes that the data has reached at least
     * @param election the shard epoch in which the primary was elected, as a fencing token, so a later primary has a
     *     higher value. It is 0 for a primary that was never elected
     */
    public record Point(String idPrefix, long offset, long election) {
        private String text() {
            return idPrefix + ":" + offset + ":" + election;
        }

        /** Returns the offset that the data had reached when the marker was written. */
        public StreamOffset position() {
            return new StreamOffset(idPrefix, offset);
        }
    }

    public ReplicationHistory {
        List<Point> kept = new ArrayList<>(points);
        if (kept.size() > MAX_POINTS) {
            kept.subList(1, kept.size() - MAX_POINTS + 1).clear();
        }
        points = List.copyOf(kept);
    }

    /** Parses the output of {@link #text}, and ignores any other content. */
    public static ReplicationHistory parse(String text) {
        List<Point> points = new ArrayList<>();
        Matcher matcher = POINT.matcher(text);
        while (matcher.find()) {
            points.add(new Point(matcher.group(1), Long.parseLong(matcher.group(2)), Long.parseLong(matcher.group(3))));
        }
        Matcher survivedElection = SURVIVED_ELECTION.matcher(text);
        return new ReplicationHistory(points, survivedElection.find() ? Long.parseLong(survivedElection.group(1)) : 0);
    }

    /** Returns the entries as text, separated by spaces. */
    public String text() {
        String text = points.stream().map(Point::text).collect(Collectors.joining(" "));
        return survivedElection == 0 ? text : text + " " + SURVIVED_PREFIX + survivedElection;
    }

    /** Returns a copy which records that the data's primary survived the election of another node. */
    public ReplicationHistory withSurvivedElection(long otherElection) {
        return otherElection <= survivedElection ? this : new ReplicationHistory(points, otherElection);
    }

    /**
     * Returns the history after the primary has written up to that offset.
     *
     * @param replicationId {@code master_replid}
     * @param election the primary's election, if known. The election already in the history is used if it is higher
     */
    public ReplicationHistory advancedTo(String replicationId, long offset, long election) {
        String idPrefix = StreamOffset.streamOf(replicationId);
        List<Point> next = new ArrayList<>(points);
        if (last().filter(point -> point.idPrefix.equals(idPrefix)).isPresent()) {
            next.remove(next.size() - 1);
        }
        next.add(new Point(idPrefix, offset, Math.max(election, election())));
        return new ReplicationHistory(next, survivedElection);
    }

    /** Returns the newest entry. */
    public Optional<Point> last() {
        return points.isEmpty() ? Optional.empty() : Optional.of(points.get(points.size() - 1));
    }

    /** Returns whether this data contains the other's last marker, or {@link #supersedes} the other. */
    public boolean covers(ReplicationHistory other) {
        return other.last().map(newest -> includes(newest.position())).orElse(true) || supersedes(other);
    }

    /** Returns whether a marker shows that the data has reached the offset. */
    public boolean includes(StreamOffset offset) {
        return points.stream().anyMatch(point -> point.position().includes(offset));
    }

    Stream<String> streams() {
        return points.stream().map(Point::idPrefix);
    }

    /**
     * Returns whether an election has given up the writes that only the other data has. That election must be the point at
     * which the two parted. A later one does not settle a divergence that it knew nothing of.
     */
    boolean supersedes(ReplicationHistory other) {
        int common = points.size() - 1;
        while (common >= 0 && other.streams().noneMatch(points.get(common).idPrefix::equals)) {
            common--;
        }
        if (common < 0) {
            return false;
        }
        long electionAtFork = points.get(Math.min(common + 1, points.size() - 1)).election;
        long theirs = other.newestElection();
        boolean later =
                newestElection() > theirs || (newestElection() == theirs && survivedElection > other.survivedElection);
        return electionAtFork > theirs || (later && includesOwnWritesIn(other));
    }

    /**
     * Returns whether this data has all that the other data received from this primary. Surviving an election gives up
     * only the candidate's writes. The primary can lack some of its own if it has restarted from an old file.
     */
    private boolean includesOwnWritesIn(ReplicationHistory other) {
        return other.points.stream()
                .filter(theirs -> theirs.election <= election())
                .reduce((earlier, later) -> later)
                .map(newest -> includes(newest.position()))
                .orElse(true);
    }

    /**
     * Returns the newest election for which this data is authoritative: the election of its primary, or a later one
     * that the primary survived.
     */
    public long newestElection() {
        return Math.max(survivedElection, election());
    }

    /** Returns the election of the primary that wrote the newest data. */
    public long election() {
        return last().map(Point::election).orElse(0L);
    }
}
