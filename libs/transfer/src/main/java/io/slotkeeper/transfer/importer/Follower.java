package io.slotkeeper.transfer.importer;

import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.backup.LibraryLoader;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Copies the data of one source server and then applies its changes. {@link #run} runs on its own thread; all other
 * methods are called from one other thread.
 */
abstract class Follower implements Closeable {
    final ImportContext context;
    final SourceNode node;
    /** The connections of the other thread. */
    final SourceReader control;
    /** The connections of the follower's own thread. */
    final SourceReader reader;

    final LargeKeys large = new LargeKeys();
    final KeyCopier copier;
    volatile boolean closed;
    private Map<String, String> libraries = Map.of();

    Follower(ImportContext context, SourceServers servers, SourceNode node) {
        this.context = context;
        this.node = node;
        this.control = servers.reader(node);
        this.reader = servers.reader(node);
        this.copier = new KeyCopier(context, reader, large);
    }

    /** Copies and follows until the follower is closed. */
    abstract void run() throws IOException, InterruptedException;

    /** Returns whether the initial copy is complete. */
    abstract boolean isInitialCopyDone();

    /** Returns a checkpoint at the source's current position. */
    abstract CatchUpPoint checkpoint() throws IOException, InterruptedException;

    /** Schedules another copy of all keys in these slots, because the cluster may have lost some. */
    abstract void copyAgain(SlotSet slots);

    /** Keeps the connections alive. Called about once a second, and more often during the cutover. */
    abstract void tick() throws IOException, InterruptedException;

    /**
     * Copies the source's function libraries to every shard. Servers before Redis 7 have none. If the user may not list
     * them, the listener gets a warning.
     *
     * @param force whether to copy them even if they have not changed, because a shard may have lost them
     */
    final void copyFunctions(boolean force) throws IOException, InterruptedException {
        ServerReply reply = reader.ask("FUNCTION", "LIST", "WITHCODE");
        if (reply.isError()) {
            if (reply.errorCode().equals("NOPERM")) {
                context.report("Functions are not copied: " + reply.text() + ".");
            }
            return;
        }
        List<byte[]> codes = reply.elements().stream()
                .map(library -> library.elements().getLast().bytes())
                .toList();
        Map<String, String> current = LibraryLoader.byName(codes);
        if (!current.equals(libraries) || (force && !current.isEmpty())) {
            LibraryLoader loader = new LibraryLoader(context.target(), context::report);
            // Delete removed and changed libraries first: a server refuses a function whose name exists in another
            // library.
            loader.delete(libraries.keySet().stream()
                    .filter(name -> !libraries.get(name).equals(current.get(name)))
                    .toList());
            loader.load(codes, true);
            libraries = current;
        }
    }
}
