package io.slotkeeper.transfer.backup;

import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.NodeLink;
import java.io.IOException;
import java.util.Optional;

/**
 * The marker key that identifies the backup of an unfinished full restore. It keeps a resumed restore from mixing two
 * backups. If the ACL user may not access the key, the restore runs without it.
 */
record RestoreMarker(RestoreTarget target) {
    private static final String KEY = TransferMarker.RESTORE.key();

    /** Returns the ID of the backup whose restore is unfinished. */
    Optional<String> read() throws IOException {
        return run("GET", KEY).filter(answer -> !answer.isNil()).map(ServerReply::text);
    }

    /** Counts the keys of the cluster, excluding the marker. */
    long otherKeys() throws IOException {
        return target.keys() - (read().isPresent() ? 1 : 0);
    }

    void write(String backupId) throws IOException {
        // Write the marker only if the user is also allowed to delete it.
        if (run("DEL", KEY).isPresent()) {
            run("SET", KEY, backupId);
        }
    }

    void remove() throws IOException {
        run("DEL", KEY);
    }

    private Optional<ServerReply> run(String... command) throws IOException {
        return target.withRetries(() -> {
            try (NodeLink link = target.connect(target.owner(KeySlot.of(RespWriter.bytes(KEY))), 0)) {
                ServerReply answer = link.ask(command);
                return answer.errorCode().equals("NOPERM")
                        ? Optional.empty()
                        : Optional.of(link.requireSuccess(command[0], answer));
            }
        });
    }
}
