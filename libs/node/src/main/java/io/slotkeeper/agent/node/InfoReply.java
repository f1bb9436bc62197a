package io.slotkeeper.agent.node;

import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.ResumePoint;
import io.slotkeeper.core.protocol.ServerRelease;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The fields of {@code INFO} or {@code CLUSTER INFO}. Immutable. */
public final class InfoReply {
    /** Redis 6.2 measures the downtime of a link that was never up from the Unix epoch. */
    private static final long NEVER_UP_SECONDS = 1_000_000_000;

    /** The value to which {@code min-replicas-max-lag} is set. */
    private static final long MAX_LAG_SECONDS = 1;

    /** This field is present only while {@code min-replicas-to-write} and {@code min-replicas-max-lag} are set. */
    private static final String GOOD_REPLICAS_FIELD = "min_slaves_good_slaves";

    /** A replica acknowledges once a second, even when idle, and the server measures the lag in whole seconds. */
    private static final long RESPONSIVE_LAG_SECONDS = 2;

    private static final Pattern ACKED_OFFSET = Pattern.compile("offset=([0-9]{1,18})");
    private static final Pattern LAG = Pattern.compile("lag=([0-9]{1,18})");

    private static final String NO_REPLICATION_ID = "0".repeat(40);

    /**
     * The raw reply. Fields are searched on demand, because an agent reads only a few dozen of several hundred fields
     * per second.
     */
    private final String lines;

    private InfoReply(String lines) {
        this.lines = lines;
    }

    /** Wraps a reply of {@code name:value} lines. Other lines are ignored. */
    public static InfoReply parse(String text) {
        return new InfoReply(text);
    }

    /** Joins the replies to several {@code INFO} commands. */
    public static InfoReply of(List<NodeReply> sections) {
        return new InfoReply(sections.stream().map(NodeReply::text).collect(Collectors.joining()));
    }

    /** Returns the index at which the field's value starts; -1 if the field is missing. */
    private int valueAt(String name) {
        for (int at = lines.indexOf(name); at >= 0 && at < lines.length(); at = lines.indexOf(name, at + 1)) {
            if ((at == 0 || lines.charAt(at - 1) == '\n') && lines.startsWith(":", at + name.length())) {
                return at + name.length() + 1;
            }
        }
        return -1;
    }

    /** Returns whether the field is present. */
    public boolean has(String name) {
        return valueAt(name) >= 0;
    }

    /** Returns the field's value; an empty string if the field is missing. */
    public String text(String name) {
        int from = valueAt(name);
        if (from < 0) {
            return "";
        }
        int end = lines.indexOf('\n', from);
        return lines.substring(from, end < 0 ? lines.length() : end).strip();
    }

    /** Returns the field as a number, or the fallback if the field is missing or not numeric. */
    public long number(String name, long fallback) {
        String value = text(name);
        try {
            return value.isEmpty() ? fallback : Long.parseLong(value);
        } catch (NumberFormatException e) {
            return fallback;
        }
    }

    /**
     * Returns whether the server is Valkey, which also reports the Redis version that it was forked from. Needs
     * {@code INFO server}.
     */
    public boolean isValkey() {
        return has("valkey_version");
    }

    /**
     * Returns whether the server has the capability. Needs {@code INFO server}.
     *
     * @throws IllegalArgumentException if the reply has no version
     */
    public boolean supports(Capability capability) {
        return capability.isIn(ServerRelease.parse(release())
                .orElseThrow(() -> new IllegalArgumentException("'" + release() + "' is not a valid server version")));
    }

    /** Returns the product and version, for example {@code Valkey 9.1.0}. Needs {@code INFO server}. */
    String release() {
        return isValkey() ? "Valkey " + text("valkey_version") : "Redis " + text("redis_version");
    }

    /** Returns whether the node is a primary. This and the following methods need {@code INFO replication}. */
    public boolean isPrimary() {
        return text("role").equals("master");
    }

    /** Returns whether the node is a replica. A node that rejected {@code INFO} is neither a primary nor a replica. */
    public boolean isReplica() {
        return text("role").equals("slave");
    }

    /** Returns whether the node is {@linkplain Parking parked}. */
    public boolean isParked() {
        return number("master_port", -1) == 0 && !synced();
    }

    /** Returns the reply of a primary with the data of this parked node. The first occurrence of a field counts. */
    public InfoReply asPrimary(String replicationId, ResumePoint resumed) {
        return new InfoReply("role:master\nmaster_host:\nmaster_port:\nmaster_replid:" + replicationId
                + "\nmaster_replid2:" + resumed.replicationId() + "\nsecond_repl_offset:" + resumed.offset() + "\n"
                + lines);
    }

    /** Returns the host and port of a replica's primary, separated by a space; empty for a primary. */
    Optional<String> primaryAddress() {
        return isReplica() ? Optional.of(text("master_host") + " " + text("master_port")) : Optional.empty();
    }

    /** Returns whether the reply contains a role, which means that the node did not reject {@code INFO}. */
    public boolean hasRole() {
        return has("role");
    }

    /** Returns the replication offset: the bytes that a primary has written or a replica has received. */
    public long offset() {
        return isPrimary() ? ownOffset() : number("slave_repl_offset", 0);
    }

    /** Returns a replica's {@link #offset} plus the bytes that it has read of an incomplete command. */
    public long readOffset() {
        return number("slave_read_repl_offset", offset());
    }

    /** Returns {@code master_repl_offset}, the offset from which the node would continue as a primary. */
    long ownOffset() {
        return number("master_repl_offset", 0);
    }

    /** Returns the number of replicas that receive this primary's writes. */
    public long onlineReplicas() {
        return online().count();
    }

    /** Returns whether an online replica has acknowledged the given offset. */
    public boolean isConfirmed(long offset) {
        return online().map(ACKED_OFFSET::matcher)
                .anyMatch(matcher -> matcher.find() && Long.parseLong(matcher.group(1)) >= offset);
    }

    /** Returns the lowest offset that an online replica has acknowledged; empty if none is online. */
    public OptionalLong lowestAcknowledgedOffset() {
        return online().map(ACKED_OFFSET::matcher)
                .filter(Matcher::find)
                .mapToLong(matcher -> Long.parseLong(matcher.group(1)))
                .min();
    }

    /** Returns the entries of a primary's replicas. */
    private Stream<String> replicas() {
        return IntStream.iterate(0, i -> has("slave" + i), i -> i + 1).mapToObj(i -> text("slave" + i));
    }

    private Stream<String> online() {
        return replicas().filter(replica -> !isMigrationReader(replica) && replica.contains("state=online"));
    }

    /**
     * Returns the number of a primary's online replicas that have acknowledged within the last one or two seconds. Uses
     * the server's own count if available, because that count decides whether writes are accepted. The server refreshes
     * it once per second.
     */
    public int goodReplicas() {
        if (has(GOOD_REPLICAS_FIELD)) {
            return Math.max(0, (int) number(GOOD_REPLICAS_FIELD, 0) - countWithinMaxLag(true));
        }
        return countWithinMaxLag(false);
    }

    /**
     * Returns whether a primary has a connected replica, regardless of lag. Such a replica loses any data that the
     * primary loses.
     */
    public boolean hasReplicas() {
        return !replicas().allMatch(InfoReply::isMigrationReader);
    }

    /** Returns the number of connected replicas. Valkey lists a replica twice during a dual-channel full sync. */
    public int connectedReplicas() {
        return (int) replicas()
                .filter(replica -> !isMigrationReader(replica) && !replica.contains("type=rdb-channel"))
                .count();
    }

    /**
     * Returns the number of connected replicas that can answer {@code WAIT}, now or after their full sync. Backups,
     * imports and slot migrations cannot: they announce no port, and never acknowledge an offset above 0.
     */
    public int acknowledgingReplicas() {
        return (int) replicas()
                .filter(replica -> !replica.contains("type=rdb-channel"))
                .filter(replica -> !isMigrationReader(replica) || !replica.contains("offset=0,"))
                .count();
    }

    /** Returns the number of online replicas whose acknowledgments arrive. A link that drops packets stays online for a minute. */
    public int responsiveReplicas() {
        return (int) online().filter(InfoReply::isResponsive).count();
    }

    /** Returns the addresses from which only such replicas are online as have stopped acknowledging. */
    public Set<String> silentReplicaHosts() {
        Map<Boolean, Set<String>> byResponse = online().collect(Collectors.partitioningBy(
                InfoReply::isResponsive,
                Collectors.mapping(replica -> replica.replaceFirst("^ip=([^,]*),.*", "$1"), Collectors.toSet())));
        return byResponse.get(false).stream()
                .filter(host -> !byResponse.get(true).contains(host))
                .collect(Collectors.toSet());
    }

    private static boolean isResponsive(String replica) {
        return lagsAtMost(replica, RESPONSIVE_LAG_SECONDS);
    }

    private static boolean lagsAtMost(String replica, long seconds) {
        Matcher lag = LAG.matcher(replica);
        return lag.find() && Long.parseLong(lag.group(1)) <= seconds;
    }

    /** Returns whether a replica, or a tool that acts as one, is waiting for an RDB. */
    boolean hasWaitingReplica() {
        return lines.contains("state=wait_bgsave");
    }

    /** Returns whether a backup or an import is waiting for an RDB. Unlike a server, it announces no port. */
    boolean hasWaitingTool() {
        return replicas().anyMatch(replica -> replica.contains("state=wait_bgsave") && isMigrationReader(replica));
    }

    private int countWithinMaxLag(boolean migrationReaders) {
        return (int) replicas()
                .filter(replica -> replica.contains("state=online") && isMigrationReader(replica) == migrationReaders)
                .filter(replica -> lagsAtMost(replica, MAX_LAG_SECONDS))
                .count();
    }

    /**
     * Returns whether the entry is an agent that reads the replication stream for a slot migration. A real replica
     * announces a port.
     */
    private static boolean isMigrationReader(String replica) {
        return replica.contains("port=0,");
    }

    /** Returns whether the node is a replica whose link to its primary is up. */
    public boolean linkUp() {
        return !isPrimary() && text("master_link_status").equals("up");
    }

    /**
     * Returns whether the node is a replica that has completed a sync since its process started and has no sync in
     * progress.
     */
    public boolean synced() {
        if (isPrimary() || number("master_sync_in_progress", 0) != 0) {
            return false;
        }
        long down = number("master_link_down_since_seconds", -1);
        return linkUp() || (down >= 0 && down < NEVER_UP_SECONDS);
    }

    /** Returns whether some or all of the node's data came from its primary. */
    public boolean hasReplicatedData() {
        return !isPrimary() && (synced() || number("master_sync_in_progress", 0) != 0);
    }

    /** Returns how long a replica's link has been down; -1 if the link is up or was never up. */
    public long linkDownSeconds() {
        long down = number("master_link_down_since_seconds", -1);
        return isPrimary() || linkUp() || down >= NEVER_UP_SECONDS ? -1 : down;
    }

    /** Returns the previous replication ID and the offset at which it ended on this node. */
    public ResumePoint resumed() {
        String former = text("master_replid2");
        return NO_REPLICATION_ID.startsWith(former)
                ? ResumePoint.UNKNOWN
                : new ResumePoint(former, number("second_repl_offset", -1));
    }
}
