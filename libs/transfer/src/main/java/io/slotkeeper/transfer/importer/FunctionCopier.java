package io.slotkeeper.transfer.importer;

import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.backup.LibraryLoader;
import io.slotkeeper.transfer.backup.RestoreTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Copies the source's function libraries to every shard. */
final class FunctionCopier {
    private final SourceReader source;
    private final RestoreTarget target;
    private final Consumer<String> listener;
    private Map<String, String> copied = Map.of();

    FunctionCopier(SourceReader source, RestoreTarget target, Consumer<String> listener) {
        this.source = source;
        this.target = target;
        this.listener = listener;
    }

    /**
     * Copies the libraries if they have changed. Servers before Redis 7 have none. If the user may not list them, the
     * listener gets a warning.
     */
    void copy() throws IOException, InterruptedException {
        copy(false);
    }

    /** Copies the libraries even if they have not changed, because a shard may have lost them. */
    void copyAgain() throws IOException, InterruptedException {
        copy(true);
    }

    private void copy(boolean force) throws IOException, InterruptedException {
        ServerReply reply = source.ask("FUNCTION", "LIST", "WITHCODE");
        if (reply.isError()) {
            if (reply.errorCode().equals("NOPERM")) {
                listener.accept("Functions are not copied: " + reply.text() + ".");
            }
            return;
        }
        List<byte[]> codes = new ArrayList<>();
        for (ServerReply library : reply.elements()) {
            List<ServerReply> fields = library.elements();
            codes.add(fields.get(fields.size() - 1).bytes());
        }
        Map<String, String> current = LibraryLoader.byName(codes);
        if (!current.equals(copied) || (force && !current.isEmpty())) {
            LibraryLoader loader = new LibraryLoader(target, listener);
            // Delete removed and changed libraries first: a server refuses a function whose name exists in another
            // library.
            loader.delete(copied.keySet().stream()
                    .filter(name -> !copied.get(name).equals(current.get(name)))
                    .toList());
            loader.load(codes, true);
            copied = current;
        }
    }
}
