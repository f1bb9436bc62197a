package io.slotkeeper.core.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Where the data of a node comes from: the replication histories that it has gone through, oldest first, and how far each one is known
 * to have come. A primary's agent notes it in the data itself, so whatever becomes of the data (a replica, a dump, an append-only file, a
 * restored volume), its lineage says how old it is. Redis itself knows one former history only, and of that in dumps only.
 *
 * @param points at most {@link #MOST_POINTS}; empty for data in which nothing was noted yet
 * @param outlived {@link Rank} of the newest election of another node after which this data's primary went on, as when the other one died in the
 *     moment of its promotion; 0 for none. Earlier releases pass it over
 */
public record Lineage(List<Point> points, long outlived) {
    /** Beyond that the older ones are forgotten, but for the first: it says that data is of the same shard, however old it is. */
    public static final int MOST_POINTS = 16;

    /** Nothing was noted. */
    public static final Lineage NONE = new Lineage(List.of(), 0);

    private static final int HISTORY_DIGITS = 12;
    private static final String OUTLIVED = "outlived=";
    private static final Pattern OUTLIVED_ELECTION = Pattern.compile(OUTLIVED + "([1-8][0-9]{18}|[0-9]{1,18})");
    private static final Pattern POINT = Pattern.compile("([0-9a-f]{12}):([0-9]{1,18}):([1-8][0-9]{18}|[0-9]{1,18})");

    /**
     * A place in a history.
     *
     * @param history the first digits of {@code master_replid}: a primary draws another one when it starts and when it is promoted
     * @param offset what the data holds at least of it, in bytes
     * @param election {@link Rank} of the shard epoch with which the primary was elected: of two primaries the later one has the higher. 0 for
     *     one that was there before anybody elected it
     */
    public record Point(String history, long offset, long election) {
        private String text() {
            return history + ":" + offset + ":" + election;
        }

        private boolean includes(Point other) {
            return history.equals(other.history) && offset >= other.offset;
        }
    }

    public Lineage {
        List<Point> kept = new ArrayList<>(points);
        if (kept.size() > MOST_POINTS) {
            kept.subList(1, kept.size() - MOST_POINTS + 1).clear();
        }
        points = List.copyOf(kept);
    }

    /** Reads what {@link #text} wrote; whatever else a text holds is passed over. */
    public static Lineage parse(String text) {
        List<Point> points = new ArrayList<>();
        Matcher matcher = POINT.matcher(text);
        while (matcher.find()) {
            points.add(new Point(matcher.group(1), Long.parseLong(matcher.group(2)), Long.parseLong(matcher.group(3))));
        }
        Matcher outlived = OUTLIVED_ELECTION.matcher(text);
        return new Lineage(points, outlived.find() ? Long.parseLong(outlived.group(1)) : 0);
    }

    /** Its points, separated by blanks. */
    public String text() {
        String text = points.stream().map(Point::text).collect(Collectors.joining(" "));
        return outlived == 0 ? text : text + " " + OUTLIVED + outlived;
    }

    /** The same data, whose primary went on after an election of another node. */
    public Lineage outliving(long foreign) {
        return foreign <= outlived ? this : new Lineage(points, foreign);
    }

    /**
     * The lineage of data that a primary has gone on writing.
     *
     * @param replicationId {@code master_replid}, at least 12 digits
     * @param election as far as it is known; no less than that of the data counts
     */
    public Lineage reached(String replicationId, long offset, long election) {
        String history = replicationId.substring(0, HISTORY_DIGITS);
        List<Point> next = new ArrayList<>(points);
        if (last().filter(point -> point.history.equals(history)).isPresent()) {
            next.remove(next.size() - 1);
        }
        next.add(new Point(history, offset, Math.max(election, election())));
        return new Lineage(next, outlived);
    }

    /** The newest point. */
    public Optional<Point> last() {
        return points.isEmpty() ? Optional.empty() : Optional.of(points.get(points.size() - 1));
    }

    /**
     * Whether data of this lineage holds everything that was noted in the other's, or was written by a later primary of the same shard:
     * what the former one had not passed on was given up when that one was elected.
     */
    public boolean covers(Lineage other) {
        Optional<Point> newest = other.last();
        return newest.isEmpty()
                || points.stream().anyMatch(point -> point.includes(newest.get()))
                || (isRelatedTo(other) && isOfLaterPrimary(other));
    }

    /** Whether something was noted after that place. The same offset says nothing: that of a primary without replicas stands still. */
    public boolean isPast(HistoryPoint place) {
        return points.stream()
                .map(point -> HistoryPoint.of(point.history, point.offset))
                .anyMatch(noted -> noted.history() == place.history() && noted.offset() > place.offset());
    }

    private boolean isOfLaterPrimary(Lineage other) {
        long mine = newestElection();
        long theirs = other.newestElection();
        return mine > theirs || (mine == theirs && outlived > other.outlived);
    }

    /** The newest after which this data counted: that of its primary, or one which that has outlived. */
    public long newestElection() {
        return Math.max(outlived, election());
    }

    /** With which the newest data was written. */
    public long election() {
        return last().map(Point::election).orElse(0L);
    }

    private boolean isRelatedTo(Lineage other) {
        return points.stream()
                .anyMatch(mine -> other.points.stream().anyMatch(theirs -> mine.history.equals(theirs.history)));
    }
}
