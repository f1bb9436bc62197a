package io.slotkeeper.transfer.importer;

import io.slotkeeper.resp.RespWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Plans the work for consecutive commands of the replication stream: which commands are replayed, and which keys are
 * read again.
 */
final class ChangeBatch implements StreamInterpreter.Listener {
    private static final int SET_WITH_TTL = 5;

    private final Databases databases;
    private final Predicate<SourceKey> imported;
    private final LargeKeys large;
    private final CommandKeys keys;
    private final List<Replay> replays = new ArrayList<>();
    private final Set<SourceKey> reread = new LinkedHashSet<>();
    private int database;
    private long position;
    private long lastWrite = -1;
    private boolean allTouched;
    private boolean functionsTouched;

    /**
     * Creates an empty batch.
     *
     * @param imported selects the keys that are imported from this server
     * @param database the database that the first command applies to
     */
    ChangeBatch(Databases databases, Predicate<SourceKey> imported, LargeKeys large, CommandKeys keys, int database) {
        this.databases = databases;
        this.imported = imported;
        this.large = large;
        this.keys = keys;
        this.database = database;
    }

    void add(StreamCommand command) throws IOException, InterruptedException {
        position = command.position();
        if (StreamInterpreter.interpret(command, keys, this)) {
            lastWrite = position;
        }
    }

    @Override
    public void selected(int number) {
        database = number;
    }

    /** Returns whether the current command has to be applied to this key. */
    private boolean appliesTo(SourceKey key) throws IOException {
        return databases.includes(key.database())
                && imported.test(key)
                && large.relation(key, position) != LargeKeys.Relation.CONTAINED;
    }

    private boolean isReplayable(SourceKey key) {
        return large.relation(key, position) == LargeKeys.Relation.NEXT;
    }

    private void readAgain(SourceKey key) {
        if (!large.invalidate(key)) {
            reread.add(key);
        }
    }

    @Override
    public void defined(List<byte[]> command) throws IOException {
        SourceKey key = new SourceKey(database, command.get(1));
        if (appliesTo(key)) {
            large.onCopy(key, Replay.bytesOf(command), command.size() == SET_WITH_TTL, position, 0);
            replays.add(new Replay(key, command, 1, large.contains(key), false, Optional.empty()));
        }
    }

    @Override
    public void changed(List<byte[]> command, int keyIndex) throws IOException {
        SourceKey key = new SourceKey(database, command.get(keyIndex));
        if (!appliesTo(key)) {
            return;
        }
        if (!isReplayable(key)) {
            readAgain(key);
            return;
        }
        String name = Replay.nameOf(command);
        if (name.equals("PERSIST") || name.equals("PEXPIREAT") || name.equals("EXPIREAT")) {
            large.setExpires(key, !name.equals("PERSIST"));
        }
        replays.add(replay(key, command, keyIndex));
    }

    private Replay replay(SourceKey key, List<byte[]> command, int keyIndex) {
        return new Replay(key, command, keyIndex, true, large.expires(key), Optional.empty());
    }

    /**
     * Replays a list move as a pop and a push, because the two lists may be on different shards. The stream does not
     * name the element, so it is taken from the cluster's reply to the pop.
     */
    @Override
    public void moved(byte[] from, boolean fromLeft, byte[] to, boolean toLeft) throws IOException {
        SourceKey origin = new SourceKey(database, from);
        SourceKey destination = new SourceKey(database, to);
        List<byte[]> pop = List.of(RespWriter.bytes(fromLeft ? "LPOP" : "RPOP"), from);
        if (isReplayable(origin) && isReplayable(destination)) {
            List<byte[]> push = List.of(RespWriter.bytes(toLeft ? "LPUSH" : "RPUSH"), to);
            replays.add(replay(origin, pop, 1).followedBy(replay(destination, push, 1)));
            return;
        }
        if (large.contains(destination)) {
            large.pin(origin);
        }
        changed(pop, 1);
        touched(to);
    }

    @Override
    public void touched(byte[] word) throws IOException {
        readAgainIfImported(new SourceKey(database, word));
    }

    @Override
    public void touchedIn(int other, byte[] key) throws IOException {
        if (databases.isImported(other)) {
            readAgainIfImported(new SourceKey(other, key));
        }
    }

    private void readAgainIfImported(SourceKey key) throws IOException {
        if (appliesTo(key)) {
            readAgain(key);
        }
    }

    @Override
    public void allTouched() {
        allTouched = true;
        // Copying all keys may miss a key that is recreated meanwhile. Its commands must not be replayed on its former
        // value.
        large.clear();
    }

    @Override
    public void functionsTouched() {
        functionsTouched = true;
    }

    @Override
    public boolean isLarge(byte[] word) {
        return large.contains(new SourceKey(database, word));
    }

    /** Returns the commands to replay, without those for small keys that are read again anyway. */
    List<Replay> replays() {
        return replays.stream()
                .filter(each -> each.tracked() || !reread.contains(each.key()))
                .toList();
    }

    Set<SourceKey> reread() {
        return reread;
    }

    /** Returns the offset after the last command that changed data, or -1 if there was none. */
    long lastWrite() {
        return lastWrite;
    }

    boolean hasTouchedAll() {
        return allTouched;
    }

    boolean hasTouchedFunctions() {
        return functionsTouched;
    }

    /** Returns the database that the next command applies to. */
    int database() {
        return database;
    }
}
