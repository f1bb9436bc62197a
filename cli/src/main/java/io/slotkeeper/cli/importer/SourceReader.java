package io.slotkeeper.cli.importer;

import io.slotkeeper.cli.dump.DumpPayload;
import io.slotkeeper.cli.node.HalfMovedSlots;
import io.slotkeeper.cli.node.KeyText;
import io.slotkeeper.cli.node.NodeAccess;
import io.slotkeeper.cli.node.NodeLink;
import io.slotkeeper.cli.node.RefusedByNodeException;
import io.slotkeeper.core.resp.Answer;
import io.slotkeeper.core.slot.KeySlot;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Reads from one server of the source what its keys hold now. A connection that breaks is opened again. Used by one thread. */
final class SourceReader implements Closeable {
    private static final byte[] PTTL = bytes("PTTL");
    private static final byte[] DUMP = bytes("DUMP");
    private static final byte[] EXISTS = bytes("EXISTS");
    private static final int MOST_KEYS = 64;
    private static final int EXISTENCES = 1000;
    /** About so much is asked for at a time. */
    private static final double MOST_BYTES = 4 << 20;

    private static final long PAUSE_MILLIS = 200;
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final SourceNode node;
    private final NodeAccess access;
    private final Map<Integer, NodeLink> links = new HashMap<>();
    private double usualBytes = MOST_BYTES / 4;

    /** Takes in what a key holds. */
    interface Taker {
        void take(SourceKey key, KeyState state) throws IOException;
    }

    private interface Question<T> {
        T ask() throws IOException;
    }

    SourceReader(SourceNode node, NodeAccess access) {
        this.node = node;
        this.access = access;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Whether a key can be on this server. */
    boolean owns(SourceKey key) {
        return !node.clustered() || node.slots().contains(KeySlot.of(key.name()));
    }

    /** Reads keys; leaves those of other servers out. */
    void read(Collection<SourceKey> keys, Taker taker) throws IOException, InterruptedException {
        Iterator<SourceKey> rest = keys.stream().filter(this::owns).iterator();
        while (rest.hasNext()) {
            long most = Math.max(1, Math.min(MOST_KEYS, (long) (MOST_BYTES / usualBytes)));
            List<SourceKey> part = new ArrayList<>();
            while (rest.hasNext() && part.size() < most) {
                part.add(rest.next());
            }
            List<KeyState> states = patiently(() -> states(part));
            for (int i = 0; i < part.size(); i++) {
                usualBytes += 0.1 * (states.get(i).payload().length - usualBytes);
                taker.take(part.get(i), states.get(i));
            }
        }
    }

    private List<KeyState> states(List<SourceKey> keys) throws IOException {
        List<KeyState> states = new ArrayList<>();
        for (SourceKey key : keys) {
            NodeLink link = link(key.database());
            link.send(bytes("TIME"));
            link.send(PTTL, key.name());
            link.send(DUMP, key.name());
        }
        for (SourceKey key : keys) {
            NodeLink link = link(key.database());
            states.add(state(link, key, link.read(), link.read(), link.read()));
        }
        return states;
    }

    private static KeyState state(NodeLink link, SourceKey key, Answer time, Answer left, Answer dump)
            throws IOException {
        for (Answer answer : List.of(time, left, dump)) {
            requireAnswered(link, "DUMP", key, answer);
        }
        if (dump.isAbsent()) {
            return KeyState.absent();
        }
        long now =
                time.elements().get(0).integer() * 1000 + time.elements().get(1).integer() / 1000;
        // A key that ends within this millisecond must not live for ever.
        long expires = left.integer() < 0 ? 0 : now + Math.max(1, left.integer());
        return new KeyState(DumpPayload.portable(dump.bytes()), expires);
    }

    private static void requireAnswered(NodeLink link, String command, SourceKey key, Answer answer)
            throws IOException {
        if (answer.code().equals("MOVED") || answer.code().equals("ASK")) {
            throw new MovedException("the key '" + KeyText.of(key.name())
                    + "' has moved from " + link.node()
                    + " to another server of the source: let its slots stay where they are during the import");
        }
        if (answer.isError()) {
            throw new RefusedByNodeException(link.node(), command, answer);
        }
    }

    /**
     * Reads a key.
     *
     * @return the offset of the replication stream at which it held just that
     */
    long readExactly(SourceKey key, Taker taker) throws IOException, InterruptedException {
        List<Answer> answers = patiently(() -> {
            NodeLink link = link(key.database());
            link.require("MULTI");
            link.send(bytes("TIME"));
            link.send(PTTL, key.name());
            link.send(DUMP, key.name());
            link.send(bytes("INFO"), bytes("replication"));
            link.send(bytes("EXEC"));
            for (int i = 0; i < 4; i++) {
                link.read();
            }
            Answer all = link.read();
            if (all.isError()) {
                throw new RefusedByNodeException(link.node(), "EXEC", all);
            }
            return all.elements();
        });
        taker.take(key, state(link(key.database()), key, answers.get(0), answers.get(1), answers.get(2)));
        return answers.get(3).number("master_repl_offset");
    }

    /** Lists all keys of a database, some at a time. */
    void scan(int database, KeyPages pages) throws IOException, InterruptedException {
        String cursor = "0";
        do {
            String from = cursor;
            List<Answer> page = patiently(() -> link(database)
                    .require("SCAN", from, "COUNT", Integer.toString(EXISTENCES))
                    .elements());
            pages.take(page.get(1).elements().stream()
                    .map(name -> new SourceKey(database, name.bytes()))
                    .toList());
            cursor = page.get(0).text();
        } while (!cursor.equals("0"));
    }

    /** Takes in some keys. */
    interface KeyPages {
        void take(List<SourceKey> keys) throws IOException, InterruptedException;
    }

    /** Those of the keys that this server would have, and has not. */
    List<SourceKey> absent(Collection<SourceKey> keys) throws IOException, InterruptedException {
        List<SourceKey> own = keys.stream().filter(this::owns).toList();
        return patiently(() -> {
            for (SourceKey key : own) {
                link(key.database()).send(EXISTS, key.name());
            }
            List<SourceKey> absent = new ArrayList<>();
            for (SourceKey key : own) {
                NodeLink link = link(key.database());
                Answer count = link.read();
                requireAnswered(link, "EXISTS", key, count);
                if (count.integer() == 0) {
                    absent.add(key);
                }
            }
            return absent;
        });
    }

    /** Complains unless all writes to its keys happen at this very server. */
    void requireInCharge() throws IOException, InterruptedException {
        Answer replication = ask("INFO", "replication");
        if (replication.info("role").equals("slave")) {
            throw new IOException(node.address() + " has become a replica: name its primary, "
                    + replication.info("master_host") + ":" + replication.info("master_port"));
        }
        if (node.clustered()) {
            HalfMovedSlots.requireNone(node.address(), ask("CLUSTER", "NODES"));
        }
    }

    /** Asks the server something over the connection for database 0. */
    Answer ask(String... words) throws IOException, InterruptedException {
        return patiently(() -> link(0).ask(words));
    }

    /** The same without patience; empty when it does not answer now. */
    Optional<Answer> askOnce(String... words) {
        try {
            return Optional.of(link(0).ask(words));
        } catch (IOException e) {
            close();
            return Optional.empty();
        }
    }

    private NodeLink link(int database) throws IOException {
        NodeLink link = links.get(database);
        if (link == null) {
            link = NodeLink.open(node.address(), access);
            links.put(database, link);
            if (database > 0) {
                link.require("SELECT", Integer.toString(database));
            }
        }
        return link;
    }

    /** Asks again when the server, or the way to it, fails for a moment. */
    private <T> T patiently(Question<T> question) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + PATIENCE_NANOS;
        while (true) {
            try {
                return question.ask();
            } catch (MovedException e) {
                throw e;
            } catch (IOException e) {
                close();
                boolean forGood = e instanceof RefusedByNodeException refused && refused.isForGood();
                if (forGood || System.nanoTime() - deadline > 0) {
                    throw e;
                }
                // The source may answer again by then.
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
        }
    }

    /** Another server has the key now. */
    static final class MovedException extends IOException {
        private static final long serialVersionUID = 1L;

        MovedException(String message) {
            super(message);
        }
    }

    @Override
    public void close() {
        links.values().forEach(NodeLink::close);
        links.clear();
    }
}
