package io.slotkeeper.cli.importer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** What some commands of the stream, one behind the other, ask for. */
final class Batch implements StreamMeaning.Listener {
    private final Databases databases;
    private final LargeKeys large;
    private final List<Forward> forwards = new ArrayList<>();
    private final Set<SourceKey> reread = new LinkedHashSet<>();
    private int database;
    private long position;
    private boolean allTouched;
    private boolean functionsTouched;

    /** A command that is passed on. */
    record Forward(SourceKey key, List<byte[]> command) {}

    /** @param database the one that the first command is for */
    Batch(Databases databases, LargeKeys large, int database) {
        this.databases = databases;
        this.large = large;
        this.database = database;
    }

    void add(StreamCommand command) throws IOException {
        position = command.position();
        StreamMeaning.tell(command, this);
    }

    @Override
    public void selected(int number) {
        database = number;
    }

    @Override
    public void defined(byte[] key, List<byte[]> command) throws IOException {
        if (databases.takes(database)) {
            SourceKey own = new SourceKey(database, key);
            if (!large.holdsAlready(own, position)) {
                large.forget(own);
                forwards.add(new Forward(own, command));
            }
        }
    }

    @Override
    public void changed(byte[] key, List<byte[]> command) throws IOException {
        if (databases.takes(database)) {
            SourceKey own = new SourceKey(database, key);
            if (!large.takesCommands(own) || LargeKeys.concernsTime(command)) {
                reread.add(own);
            } else if (!large.holdsAlready(own, position)) {
                forwards.add(new Forward(own, command));
            }
        }
    }

    @Override
    public void touched(byte[] word, boolean everywhere) throws IOException {
        if (everywhere) {
            databases.numbers().forEach(each -> reread.add(new SourceKey(each, word)));
        } else if (databases.takes(database)) {
            reread.add(new SourceKey(database, word));
        }
    }

    @Override
    public void allTouched() {
        allTouched = true;
        // Copying all is not enough: it may miss a key that comes back meanwhile, whose commands would go to the former
        // value.
        large.clear();
    }

    @Override
    public void functionsTouched() {
        functionsTouched = true;
    }

    /** Commands for keys that are not read again: what the source holds now has those in it. */
    List<Forward> forwards() {
        return forwards.stream().filter(each -> !reread.contains(each.key())).toList();
    }

    Set<SourceKey> reread() {
        return reread;
    }

    boolean hasTouchedAll() {
        return allTouched;
    }

    boolean hasTouchedFunctions() {
        return functionsTouched;
    }

    /** The one that the next command is for. */
    int database() {
        return database;
    }
}
