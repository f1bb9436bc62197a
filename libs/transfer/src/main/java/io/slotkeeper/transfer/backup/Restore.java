package io.slotkeeper.transfer.backup;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.transfer.backup.RestoreOptions.Flag;
import io.slotkeeper.transfer.node.DataScope;
import io.slotkeeper.transfer.node.NodeAccess;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Restores a backup into a cluster, each key to the shard that owns its slot now, or into a group, each key to its
 * database. An instance runs once.
 *
 * <pre>
 * plan      parse the whole backup and check it against the cluster; a dry run ends here
 * mark      record in the cluster which backup is being restored
 * copy      load functions and keys, and repeat that for slots whose primary failed meanwhile
 * count     check that the cluster holds the keys
 * declare   restore settings and users last, so that applications cannot log in to partial data
 * </pre>
 */
public final class Restore {
    private final DataScope data;
    private final NodeAccess access;
    private final RestoreOptions options;
    private final Consumer<String> listener;
    private final KeyWriter.Count count = new KeyWriter.Count();
    private final Set<String> problems = new LinkedHashSet<>();
    private volatile boolean started;
    private RestoreTarget target;
    private RestorePlan plan;

    /**
     * Creates a restore that starts with {@link #run}.
     *
     * @param listener receives progress and warnings, on any thread
     */
    public Restore(DataScope data, NodeAccess access, RestoreOptions options, Consumer<String> listener) {
        this.data = data;
        this.access = access;
        this.options = options;
        this.listener = listener;
    }

    /**
     * Runs the restore.
     *
     * @throws CommandFailure if the restore is refused or cannot finish; the message states whether the cluster has
     *     changed
     */
    public RestoreResult run(BackupSource source) {
        try (ShardWorkers workers =
                new ShardWorkers(Runtime.getRuntime().availableProcessors() * 2, this::reportProgress)) {
            data.requireManaged();
            target = new RestoreTarget(data, access);
            plan = new RestorePlan(target, options, listener, source, workers);
            BackupContents contents = plan.input.contents();
            if (options.has(Flag.DRY_RUN)) {
                return new RestoreResult(contents.keys(), 0, contents.expired(), 0, plan.obstacles());
            }
            listener.accept("Restoring " + contents.keys() + (contents.keys() == 1 ? " key" : " keys") + " from "
                    + source
                    + source.manifest()
                            .groupName()
                            .map(name -> " (group " + name + ")")
                            .orElse("")
                    + destination() + ".");
            started = true;
            execute();
            return new RestoreResult(
                    count.restored.sum(),
                    count.present.sum(),
                    count.expired.sum(),
                    count.unreadable.count(),
                    List.copyOf(problems));
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, describe(e.getMessage()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, describe("interrupted"), e);
        }
    }

    /** Names the number of shards only for a whole backup: selected keys may belong to just some of them. */
    private String destination() {
        if (data.isGroup()) {
            return " into " + data;
        }
        int shards = target.shards().size();
        return plan.full ? " into " + shards + (shards == 1 ? " shard" : " shards") : "";
    }

    private String describe(String cause) {
        if (!started) {
            return "Nothing was restored: " + cause + ".";
        }
        return "The restore stopped after " + count.restored.sum() + " keys: " + cause
                + ". To continue, run the command again" + (options.isPartial() ? "." : " with --resume.");
    }

    private void reportProgress() {
        listener.accept(started ? count.restored.sum() + " keys restored so far." : "Checking the backup.");
    }

    private void execute() throws IOException, InterruptedException {
        RestoreMarker marker = new RestoreMarker(target);
        try (KeyLossDetector lossDetector = new KeyLossDetector(target)) {
            if (plan.full) {
                marker.write(plan.input.contents().id());
            }
            copy(SlotSet.all(), count, listener);
            repairLosses(lossDetector);
            if (count.unreadable.count() > 0) {
                problems.add("The servers rejected the values of " + count.unreadable
                        + ". Use the same kind and version of server, with the same modules, as the saved "
                        + data.kind() + ".");
            }
            if (plan.full) {
                checkKeyCount(lossDetector);
                if (!plan.declarations.equals(SavedDeclarations.NONE)) {
                    problems.addAll(DeclarationRestorer.of(data, options, listener)
                            .declare(plan.declarations, options.has(Flag.FORCE)));
                }
                try {
                    repairLosses(lossDetector);
                } catch (RestoreFailure e) {
                    // A forced maxmemory has evicted keys. Resuming would evict others.
                    problems.add("After the settings were restored, " + e.getMessage() + ".");
                }
                marker.remove();
            }
        }
    }

    /** Restores again the slots that may have lost keys. Returns whether there were any. */
    private boolean repairLosses(KeyLossDetector lossDetector) throws IOException, InterruptedException {
        boolean repaired = false;
        for (SlotSet lost = lossDetector.pollLostSlots(); !lost.isEmpty(); lost = lossDetector.pollLostSlots()) {
            listener.accept("A primary was replaced or restarted and may have lost keys. Restoring its "
                    + (data.isGroup() ? "keys" : "slots") + " again.");
            copy(lost, new KeyWriter.Count(), message -> {});
            repaired = true;
        }
        return repaired;
    }

    /**
     * @param unrestoredSlots slots whose keys may still have their values from before the restore; in other slots, only
     *     clients have changed keys
     */
    private void copy(SlotSet unrestoredSlots, KeyWriter.Count counted, Consumer<String> messages)
            throws IOException, InterruptedException {
        boolean replace = options.has(Flag.REPLACE);

        problems.addAll(new LibraryLoader(target, messages)
                .load(plan.input.contents().libraries(), replace, plan.functionShards()));
        plan.input.read(
                () -> new KeyWriter(target, replace ? unrestoredSlots : SlotSet.empty(), counted), plan.inOrder);
    }

    /**
     * Checks that the cluster holds the keys. DBSIZE is cheap but inexact while slots move, so a shortfall is confirmed
     * key by key.
     */
    private void checkKeyCount(KeyLossDetector lossDetector) throws IOException, InterruptedException {
        long keys = new RestoreMarker(target).otherKeys();
        if (count.unreadable.count() > 0 || keys >= plan.lastingKeys()) {
            return;
        }
        KeySample absent;
        do {
            KeySample found = new KeySample();
            plan.input.findAbsent(target, plan::isLasting, key -> found.add(key.name()));
            absent = found;
        } while (repairLosses(lossDetector));
        if (absent.count() > 0) {
            problems.add(
                    "The " + data.kind() + " lacks " + absent
                            + " that a client deleted during the restore. To restore them, run the command again with --resume.");
        }
    }
}
