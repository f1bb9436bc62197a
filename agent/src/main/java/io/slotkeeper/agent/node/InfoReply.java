package io.slotkeeper.agent.node;

import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.Resumed;
import io.slotkeeper.core.protocol.ServerRelease;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The fields of {@code INFO} or {@code CLUSTER INFO}. Immutable. */
public final class InfoReply {
    /** Redis 6.2 computes the down time of a link that was never up from the start of the epoch. */
    private static final long NEVER_UP_SECONDS = 1_000_000_000;

    /** What {@code min-replicas-max-lag} is set to. */
    private static final long LONGEST_LAG_SECONDS = 1;

    /** Only while {@code min-replicas-to-write} and {@code min-replicas-max-lag} are set. */
    private static final String OWN_COUNT = "min_slaves_good_slaves";

    private static final Pattern CONFIRMED = Pattern.compile("offset=([0-9]{1,18})");
    private static final Pattern LAG = Pattern.compile("lag=([0-9]{1,18})");

    private static final String NO_HISTORY = "0".repeat(40);

    /** Searched when it is asked: an agent reads some dozen of several hundred fields a second. */
    private final String lines;

    private InfoReply(String lines) {
        this.lines = lines;
    }

    /** Takes {@code name:value} lines; all other lines are passed over. */
    public static InfoReply parse(String text) {
        return new InfoReply(text);
    }

    /** Where the value of a field begins; -1 without one. */
    private int valueAt(String name) {
        for (int at = lines.indexOf(name); at >= 0 && at < lines.length(); at = lines.indexOf(name, at + 1)) {
            if ((at == 0 || lines.charAt(at - 1) == '\n') && lines.startsWith(":", at + name.length())) {
                return at + name.length() + 1;
            }
        }
        return -1;
    }

    /** Whether there is such a field. */
    public boolean has(String name) {
        return valueAt(name) >= 0;
    }

    /** The field, or an empty text. */
    public String text(String name) {
        int from = valueAt(name);
        if (from < 0) {
            return "";
        }
        int end = lines.indexOf('\n', from);
        return lines.substring(from, end < 0 ? lines.length() : end).strip();
    }

    /** The field, or what is given when it is missing or no number. */
    public long number(String name, long otherwise) {
        String value = text(name);
        try {
            return value.isEmpty() ? otherwise : Long.parseLong(value);
        } catch (NumberFormatException e) {
            return otherwise;
        }
    }

    /** INFO server: it is Valkey, which tells the version of Redis that it comes from besides its own. */
    public boolean isValkey() {
        return has("valkey_version");
    }

    /**
     * INFO server: whether the server has the capability.
     *
     * @throws IllegalArgumentException if the reply has no version
     */
    public boolean offers(Capability capability) {
        return capability.isIn(ServerRelease.parse(release())
                .orElseThrow(() -> new IllegalArgumentException("'" + release() + "' is not the version of a server")));
    }

    /** INFO server: product and version, for example {@code Valkey 9.1.0}. */
    String release() {
        return isValkey() ? "Valkey " + text("valkey_version") : "Redis " + text("redis_version");
    }

    /** INFO replication: the node is a primary. */
    public boolean isPrimary() {
        return text("role").equals("master");
    }

    /** INFO replication: the node is a replica. One that has refused the question is neither. */
    public boolean isReplica() {
        return text("role").equals("slave");
    }

    /** INFO replication: the node has not refused the question. */
    public boolean tellsRole() {
        return has("role");
    }

    /** INFO replication: what a primary has written, what a replica has received; in bytes. */
    public long offset() {
        return isPrimary() ? ownOffset() : number("slave_repl_offset", 0);
    }

    /** INFO replication of a replica: {@link #offset}, and what it has read of a command that is not whole yet. */
    public long readOffset() {
        return number("slave_read_repl_offset", offset());
    }

    /** INFO replication: from where the node would count on as a primary. */
    long ownOffset() {
        return number("master_repl_offset", 0);
    }

    /** INFO replication: how many replicas of this primary receive its writes. */
    public long onlineReplicas() {
        return online().count();
    }

    /** INFO replication: one of those has confirmed this offset. */
    public boolean isConfirmed(long offset) {
        return online().map(CONFIRMED::matcher)
                .anyMatch(told -> told.find() && Long.parseLong(told.group(1)) >= offset);
    }

    private Stream<String> online() {
        return IntStream.iterate(0, i -> has("slave" + i), i -> i + 1)
                .mapToObj(i -> text("slave" + i))
                .filter(replica -> !isFollower(replica) && replica.contains("state=online"));
    }

    /**
     * INFO replication of a primary: replicas that are online and were heard within a second or two. The server's own count,
     * which it renews once a second, when it has one: that is what its writes depend on.
     */
    public int replicasInTime() {
        if (has(OWN_COUNT)) {
            return Math.max(0, (int) number(OWN_COUNT, 0) - inTime(true));
        }
        return inTime(false);
    }

    /** INFO replication of a primary: a replica is connected, however late it is: what the primary loses, it loses too. */
    public boolean hasReplicas() {
        for (int i = 0; has("slave" + i); i++) {
            if (!isFollower(text("slave" + i))) {
                return true;
            }
        }
        return false;
    }

    /** INFO replication: a replica, or a tool that acts as one, is waiting for an RDB. */
    boolean hasWaitingReplica() {
        return lines.contains("state=wait_bgsave");
    }

    private int inTime(boolean followers) {
        int count = 0;
        for (int i = 0; has("slave" + i); i++) {
            String replica = text("slave" + i);
            Matcher lag = LAG.matcher(replica);
            boolean inTime = lag.find() && Long.parseLong(lag.group(1)) <= LONGEST_LAG_SECONDS;
            count += inTime && replica.contains("state=online") && isFollower(replica) == followers ? 1 : 0;
        }
        return count;
    }

    /** An agent that reads the stream to copy slots; a replica announces a port. */
    private static boolean isFollower(String replica) {
        return replica.contains("port=0,");
    }

    /** INFO replication: the node is a replica and its link to the primary is up. */
    public boolean linkUp() {
        return !isPrimary() && text("master_link_status").equals("up");
    }

    /** INFO replication: the node is a replica, has finished a first sync in this process, and none is running. */
    public boolean synced() {
        if (isPrimary() || number("master_sync_in_progress", 0) != 0) {
            return false;
        }
        long down = number("master_link_down_since_seconds", -1);
        return linkUp() || (down >= 0 && down < NEVER_UP_SECONDS);
    }

    /** INFO replication: the data of the node, or some of it, is its primary's. */
    public boolean hasCopied() {
        return !isPrimary() && (synced() || number("master_sync_in_progress", 0) != 0);
    }

    /** INFO replication of a replica: for how long its link is down; -1 while it is up, and when it was never up. */
    public long linkDownSeconds() {
        long down = number("master_link_down_since_seconds", -1);
        return isPrimary() || linkUp() || down >= NEVER_UP_SECONDS ? -1 : down;
    }

    /** INFO replication: the history before the present one, and where it ended for this node. */
    public Resumed resumed() {
        String former = text("master_replid2");
        return NO_HISTORY.startsWith(former) ? Resumed.UNKNOWN : new Resumed(former, number("second_repl_offset", -1));
    }
}
