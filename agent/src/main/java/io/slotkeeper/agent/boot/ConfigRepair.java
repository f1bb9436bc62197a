package io.slotkeeper.agent.boot;

import io.slotkeeper.core.protocol.BootGuard;
import io.slotkeeper.core.protocol.FenceValue;
import io.slotkeeper.core.protocol.SyncGuard;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Restores the boot guard in a redis.conf. {@code CONFIG REWRITE} replaces the guard with the values of the running
 * server, whose guard was lifted after its data was verified.
 *
 * <p>Only a file that was written for Slotkeeper is repaired: one that has {@code cluster-replica-no-failover yes} or
 * previously had the guard. A fence is restored but never introduced, because a fenced node needs a coordinator to
 * start. Lines are only appended, so the file keeps its owner, mode and secrets, and a concurrent writer loses nothing.
 * An instance remembers the file's earlier contents and is not thread-safe.
 */
final class ConfigRepair {
    private static final String COMMENT =
            "# Added by Slotkeeper: a restarted node must not overwrite its replicas before its data is verified.";

    private boolean hadSyncGuard;
    private Optional<String> hadFence = Optional.empty();

    /**
     * Checks the file and appends what is missing. Blocks.
     *
     * @return the directives that were appended
     */
    List<String> repair(Path file, BootGuard process) throws IOException {
        ConfigText config = new ConfigText(Files.readString(file, StandardCharsets.ISO_8859_1));
        List<String> missing = missing(config, process);
        if (!missing.isEmpty()) {
            String start = (config.endsWithNewline() ? "" : "\n") + (config.contains(COMMENT) ? "" : COMMENT + "\n");
            Files.writeString(file, start + String.join("\n", missing) + "\n", StandardOpenOption.APPEND);
        }
        return missing;
    }

    private List<String> missing(ConfigText config, BootGuard process) {
        List<String> missing = new ArrayList<>();
        Optional<SyncGuard> guard = config.value(SyncGuard.SETTING).map(SyncGuard::parse);
        if (guard.equals(Optional.of(SyncGuard.UNVERIFIED))) {
            hadSyncGuard = true;
        } else if (hadSyncGuard || needsSyncGuard(config, process)) {
            missing.add("repl-diskless-sync yes");
            missing.add(SyncGuard.SETTING + " " + SyncGuard.UNVERIFIED.value());
        }
        Optional<String> fence = config.value(FenceValue.SETTING);
        if (fence.filter(FenceValue::isFence).isPresent()) {
            hadFence = fence;
        } else if (fence.isPresent() && config.isRewritten()) {
            hadFence.ifPresent(value -> missing.add(FenceValue.SETTING + " " + value));
        }
        return missing;
    }

    /**
     * Returns whether the file needs the guard. A file that the server has not rewritten may rely on the command line
     * or on an included file.
     */
    private static boolean needsSyncGuard(ConfigText config, BootGuard process) {
        boolean guardedElsewhere =
                process == BootGuard.PRESENT || config.value("include").isPresent();
        return config.value("cluster-replica-no-failover").equals(Optional.of("yes"))
                && (config.isRewritten() || !guardedElsewhere);
    }
}
