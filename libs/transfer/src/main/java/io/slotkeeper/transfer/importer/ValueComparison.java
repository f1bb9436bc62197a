package io.slotkeeper.transfer.importer;

import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.RefusedByNodeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;

/**
 * Compares the content of one key on two servers, whatever encodings they use. It reads about a megabyte at a time, so that no command blocks the
 * source. Used by one thread.
 */
final class ValueComparison {
    private static final Map<String, String> LENGTH_COMMANDS = Map.of(
            "string", "STRLEN", "list", "LLEN", "set", "SCARD", "zset", "ZCARD", "hash", "HLEN", "stream", "XLEN");
    private static final int CHUNK_BYTES = 1 << 20;
    private static final int MAX_ELEMENTS = 512;
    private static final int FIRST_ELEMENTS = 4;
    private static final Set<String> GROUP_FIELDS = Set.of("name", "pending", "last-delivered-id");

    private final Side source;
    private final Side target;
    private final Runnable keepAlive;
    private int count = FIRST_ELEMENTS;

    /** A key on one server. */
    static final class Side {
        private final NodeLink link;
        private final byte[] key;

        Side(NodeLink link, byte[] key) {
            this.link = link;
            this.key = key;
        }

        /** Sends the command, which may have a subcommand, followed by the key and the arguments. */
        void send(String command, List<byte[]> arguments) throws IOException {
            List<byte[]> words = new ArrayList<>(words(command.split(" ", -1)));
            words.add(key);
            words.addAll(arguments);
            link.send(words.toArray(new byte[0][]));
        }

        /**
         * Reads a reply. Errors about the value or an unknown command are returned, and all other errors are thrown.
         */
        ServerReply read() throws IOException {
            ServerReply answer = link.read();
            if (answer.isError()
                    && !answer.errorCode().equals("WRONGTYPE")
                    && !answer.errorCode().equals("ERR")) {
                throw new RefusedByNodeException(link.node(), "a read of --verify", answer);
            }
            return answer;
        }

        NodeLink link() {
            return link;
        }

        private ServerReply ask(String command, List<byte[]> arguments) throws IOException {
            send(command, arguments);
            return read();
        }
    }

    /** Checks one page of a scan of the source against the target. */
    private interface PageCheck {
        boolean matches(List<ServerReply> page) throws IOException;
    }

    /** @param keepAlive is called between chunks */
    ValueComparison(Side source, Side target, Runnable keepAlive) {
        this.source = source;
        this.target = target;
        this.keepAlive = keepAlive;
    }

    /** Returns whether values of this type can be compared, which is false for module types. */
    static boolean supports(String type) {
        return LENGTH_COMMANDS.containsKey(type);
    }

    private static List<byte[]> words(String... words) {
        return Arrays.stream(words).map(RespWriter::bytes).toList();
    }

    boolean hasSameLength(String type) throws IOException {
        return sameLength(type) >= 0;
    }

    /** Returns the common length, or -1 if the lengths differ. */
    private long sameLength(String type) throws IOException {
        long length = source.ask(LENGTH_COMMANDS.get(type), List.of()).integer();
        return length == target.ask(LENGTH_COMMANDS.get(type), List.of()).integer() ? length : -1;
    }

    boolean hasSameContent(String type) throws IOException {
        long length = sameLength(type);
        return length >= 0
                && switch (type) {
                    case "string" -> sameRanges("GETRANGE", length, () -> CHUNK_BYTES);
                    case "list" -> sameRanges("LRANGE", length, () -> count);
                    case "set" -> scan("SSCAN", this::sameMembers);
                    case "zset" -> scan("ZSCAN", this::sameScores);
                    case "hash" -> scan("HSCAN", this::sameFields);
                    default -> sameEntries() && sameGroups();
                };
    }

    private ServerReply nextChunk(String command, List<byte[]> arguments) throws IOException {
        keepAlive.run();
        ServerReply chunk = source.ask(command, arguments);
        long fitting = (long) count * CHUNK_BYTES / Math.max(1, bytes(chunk));
        count = Math.clamp(fitting, 1, Math.min(MAX_ELEMENTS, 4 * count));
        return chunk;
    }

    private static long bytes(ServerReply answer) {
        return answer.bytes().length
                + answer.elements().stream().mapToLong(ValueComparison::bytes).sum();
    }

    private boolean sameRanges(String command, long length, IntSupplier step) throws IOException {
        long from = 0;
        while (from < length) {
            long end = from + step.getAsInt();
            List<byte[]> range = words(Long.toString(from), Long.toString(end - 1));
            if (!same(nextChunk(command, range), target.ask(command, range))) {
                return false;
            }
            from = end;
        }
        return true;
    }

    /**
     * Looks up every element of the source in the target, which is enough because the lengths are equal. Duplicates in
     * a scan do no harm.
     */
    private boolean scan(String command, PageCheck check) throws IOException {
        String cursor = "0";
        do {
            ServerReply page = nextChunk(command, words(cursor, "COUNT", Integer.toString(count)));
            if (page.isError()) {
                return false;
            }
            List<ServerReply> elements = page.elements().get(1).elements();
            if (!elements.isEmpty() && !check.matches(elements)) {
                return false;
            }
            cursor = page.elements().get(0).text();
        } while (!cursor.equals("0"));
        return true;
    }

    private boolean sameMembers(List<ServerReply> members) throws IOException {
        ServerReply found = target.ask("SMISMEMBER", every(members, 0, 1));
        return !found.isError() && found.elements().stream().allMatch(each -> each.integer() == 1);
    }

    private boolean sameScores(List<ServerReply> pairs) throws IOException {
        List<ServerReply> scores = target.ask("ZMSCORE", every(pairs, 0, 2)).elements();
        return sameValues(pairs, scores, (one, other) -> !other.isNil() && score(one) == score(other));
    }

    /**
     * Parses a score. Scores are compared as numbers, because server versions print the same score with different
     * digits.
     */
    private static double score(ServerReply answer) {
        return Double.parseDouble(answer.text().replace("inf", "Infinity"));
    }

    private boolean sameFields(List<ServerReply> pairs) throws IOException {
        List<byte[]> fields = every(pairs, 0, 2);
        if (!sameValues(pairs, target.ask("HMGET", fields).elements(), ValueComparison::same)) {
            return false;
        }
        List<byte[]> arguments = new ArrayList<>(words("FIELDS", Integer.toString(fields.size())));
        arguments.addAll(fields);
        return fieldExpiries(source, arguments, fields.size()).equals(fieldExpiries(target, arguments, fields.size()));
    }

    /** Returns the expiry times of hash fields. On a server without {@code HPEXPIRETIME}, no field expires. */
    private static List<Long> fieldExpiries(Side side, List<byte[]> arguments, int fields) throws IOException {
        ServerReply times = side.ask("HPEXPIRETIME", arguments);
        return times.isError()
                ? Collections.nCopies(fields, -1L)
                : times.elements().stream().map(ServerReply::integer).toList();
    }

    private static boolean sameValues(
            List<ServerReply> pairs, List<ServerReply> values, BiPredicate<ServerReply, ServerReply> equal) {
        return 2 * values.size() == pairs.size()
                && IntStream.range(0, values.size()).allMatch(i -> equal.test(pairs.get(2 * i + 1), values.get(i)));
    }

    private static List<byte[]> every(List<ServerReply> answers, int first, int step) {
        return IntStream.iterate(first, i -> i < answers.size(), i -> i + step)
                .mapToObj(i -> answers.get(i).bytes())
                .toList();
    }

    private boolean sameEntries() throws IOException {
        String start = "-";
        while (true) {
            int wanted = count + 1;
            List<byte[]> range = words(start, "+", "COUNT", Integer.toString(wanted));
            ServerReply entries = nextChunk("XRANGE", range);
            if (!same(entries, target.ask("XRANGE", range))) {
                return false;
            }
            if (entries.elements().size() < wanted) {
                return true;
            }
            // The last entry is read twice, because Redis 5 has no exclusive ranges.
            start = entries.elements().get(wanted - 1).elements().get(0).text();
        }
    }

    private boolean sameGroups() throws IOException {
        return groups(source).equals(groups(target));
    }

    private static List<String> groups(Side side) throws IOException {
        List<String> facts = new ArrayList<>();
        for (ServerReply group : side.ask("XINFO GROUPS", List.of()).elements()) {
            List<ServerReply> fields = group.elements();
            for (int i = 0; i + 1 < fields.size(); i += 2) {
                if (GROUP_FIELDS.contains(fields.get(i).text())) {
                    facts.add(fields.get(i + 1).text());
                }
            }
        }
        return facts;
    }

    private static boolean same(ServerReply one, ServerReply other) {
        List<ServerReply> ours = one.elements();
        List<ServerReply> theirs = other.elements();
        return !one.isError()
                && one.isNil() == other.isNil()
                && Arrays.equals(one.bytes(), other.bytes())
                && ours.size() == theirs.size()
                && IntStream.range(0, ours.size()).allMatch(i -> same(ours.get(i), theirs.get(i)));
    }
}
