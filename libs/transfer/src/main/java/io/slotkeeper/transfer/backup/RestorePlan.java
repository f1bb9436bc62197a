package io.slotkeeper.transfer.backup;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.backup.RestoreOptions.Flag;
import io.slotkeeper.transfer.node.DataScope;
import io.slotkeeper.transfer.node.ShardMap;
import io.slotkeeper.transfer.rdb.RdbKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * The steps of a restore. Making the plan parses the backup and checks it against the cluster, without changing anything.
 *
 * <pre>
 * always refused            a damaged backup; a cluster that holds keys; keys in databases that it lacks; too little
 *                           memory; a value above proto-max-bulk-len; changes to other groups without their flag
 * refused without --force   values, functions, users or settings that the servers cannot hold; a saved maxmemory that
 *                           is too small; missing search indexes; the base of an AOF; files that share keys; resuming with a different backup
 * </pre>
 */
final class RestorePlan {
    /** A key with a longer TTL is expected to outlast the restore. */
    private static final long LASTING_MILLIS = TimeUnit.DAYS.toMillis(1);

    private final DataScope data;
    private final RestoreTarget target;
    private final RestoreOptions options;
    private final Consumer<String> listener;
    private final List<String> forceableProblems = new ArrayList<>();

    final RestoreInput input;
    /** Whether the whole backup is restored, as opposed to selected keys. */
    final boolean full;
    /** The users, settings and functions that are applied after the keys. */
    final SavedDeclarations declarations;
    /** Whether the RDB files share keys, so that their order matters. */
    final boolean inOrder;

    private SlotBytes incoming = new SlotBytes();
    private boolean existingKeysDeducted;
    private final long startMillis;
    private final LongAdder lastingKeys = new LongAdder();
    private final Map<String, KeySample> obstacles = new ConcurrentSkipListMap<>();
    /** The kinds of state that are dropped when values are converted for the servers. */
    private final Map<String, KeySample> losses = new ConcurrentSkipListMap<>();

    private volatile boolean needsModules;

    /** Makes the plan, or throws with the reasons why the restore is refused. */
    RestorePlan(
            RestoreTarget target,
            RestoreOptions options,
            Consumer<String> listener,
            BackupSource source,
            ShardWorkers workers)
            throws IOException, InterruptedException {
        this.data = target.data();
        this.target = target;
        this.options = options;
        this.listener = listener;
        Optional<String> unfinished = new RestoreMarker(target).read();
        if (unfinished.isEmpty()) {
            requireEmptyCluster();
        }
        startMillis = target.nowMillis();
        Selection selection = options.selection(data);
        input = new RestoreInput(
                source, selection, source.inspect(workers, selection, target.nowMillis(), this::tally), workers);
        boolean sameBackup = unfinished.equals(Optional.of(input.contents().id()));
        if (unfinished.isPresent() && !sameBackup) {
            requireEmptyCluster();
        }
        checkBackup();
        full = isFull(unfinished.isPresent(), sameBackup);
        checkValues();
        if (full || options.match().isEmpty()) {
            SearchIndexes.missingFrom(target, source.manifest().indexNames()).ifPresent(forceableProblems::add);
        }
        checkFunctions();
        declarations = full ? wantedDeclarations() : SavedDeclarations.NONE;
        requireEnoughMemory();
        checkSavedLimit(declarations.maxmemory()).ifPresent(forceableProblems::add);
        inOrder = checkDuplicates();
        if (!forceableProblems.isEmpty() && !options.has(Flag.FORCE)) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "Nothing was restored. " + String.join(" ", forceableProblems)
                            + " To restore anyway, add --force.");
        }
        forceableProblems.forEach(problem -> listener.accept("Warning: " + problem));
    }

    /** Returns the shards that get the function libraries. */
    List<ShardMap.Shard> functionShards() {
        return target.shards().stream()
                .filter(shard -> full
                        || (options.match().isEmpty()
                                && shard.slots().intersects(input.selection().slots())))
                .toList();
    }

    /** Adds up what a selected key requires from the cluster: memory, modules and encodings. Thread-safe. */
    private void tally(RdbKey key) throws RestoreFailure {
        target.requireWithinBulkLimit(key.name(), key.size() - key.name().length);
        incoming.add(key);
        if (isLasting(key)) {
            lastingKeys.increment();
        }
        if (key.needsModule()) {
            needsModules = true;
        }
        target.dialect()
                .obstacle(key)
                .ifPresent(reason ->
                        obstacles.computeIfAbsent(reason, _ -> new KeySample()).add(key.name()));
        target.dialect()
                .loss(key)
                .ifPresent(what ->
                        losses.computeIfAbsent(what, _ -> new KeySample()).add(key.name()));
    }

    /**
     * Returns whether the key must still exist when the restore ends. A hash with field TTLs need not, because it
     * disappears with its last field.
     */
    boolean isLasting(RdbKey key) {
        return !key.isExpiredAt(startMillis + LASTING_MILLIS) && !key.hasFieldTtls();
    }

    long lastingKeys() {
        return lastingKeys.sum();
    }

    /** Returns one sentence for each kind of value that the servers cannot hold. */
    List<String> obstacles() {
        return obstacles.entrySet().stream()
                .map(each -> "The servers cannot hold " + each.getValue() + ": " + each.getKey() + ".")
                .toList();
    }

    private void requireEmptyCluster() throws IOException {
        long keys = options.isPartial() || options.has(Flag.RESUME) ? 0 : new RestoreMarker(target).otherKeys();
        if (keys > 0) {
            throw new RestoreFailure(
                    data + " holds " + keys + " keys. Add --resume to continue an interrupted restore, "
                            + (data.isGroup() ? "" : "--shard or --slots to recover a lost shard, ")
                            + "or --match to choose keys (--match '*' for all). Existing keys stay unchanged unless you add --replace");
        }
    }

    private void checkBackup() throws IOException {
        target.requireDatabases(input.contents().databases());
        long others = input.selection().allDatabases() ? 0 : input.contents().otherDatabases();
        if (others > 0 && !options.isPartial() && !options.has(Flag.SKIP_OTHER_DATABASES)) {
            throw new RestoreFailure(
                    others
                            + " keys are in databases other than 0, and only database 0 can be restored. Add --skip-other-databases to leave them out");
        }
        if (others > 0) {
            listener.accept("Skipping " + others + " keys of databases other than 0.");
        }
        input.contents().incompleteDataWarnings().forEach(listener);
        input.source().aofBaseWarnings(input.contents()).forEach(warning -> forceableProblems.add(warning + "."));
    }

    private boolean isFull(boolean unfinished, boolean sameBackup) {
        if (options.isPartial() && !options.matchesEverything()) {
            return false;
        }
        if (options.isPartial() && !options.has(Flag.RESUME)) {
            return sameBackup;
        }
        if (options.has(Flag.RESUME) && unfinished && !sameBackup) {
            forceableProblems.add(
                    "The interrupted restore used a different backup, so " + data + " would hold a mix of both.");
        }
        return true;
    }

    private void checkValues() throws IOException, InterruptedException {
        forceableProblems.addAll(obstacles());
        losses.forEach(
                (what, keys) -> listener.accept("Warning: the servers cannot keep " + what + " for " + keys + "."));
        KeySample rejected = needsModules ? input.findUnloadable(target) : new KeySample();
        if (rejected.count() > 0) {
            forceableProblems.add("The servers lack the module for " + rejected + ".");
        }
    }

    private void checkFunctions() throws IOException {
        List<ShardMap.Shard> shards = functionShards();
        if (shards.isEmpty() && options.match().isPresent()) {
            listener.accept(
                    "--match restores only keys. Functions, users and settings are restored without it, or with --resume.");
        }
        if (input.contents().libraryCount() > 0) {
            new LibraryLoader(target, listener).obstacle(shards).ifPresent(forceableProblems::add);
        }
    }

    private SavedDeclarations wantedDeclarations() throws IOException, InterruptedException {
        SavedDeclarations saved = input.source()
                .manifest()
                .declarations()
                .without(options.skippedSettings())
                .repairedFrom(input.contents().libraries());
        if (options.has(Flag.SKIP_MANAGED)) {
            return SavedDeclarations.NONE;
        }
        if (saved.equals(SavedDeclarations.NONE)) {
            return saved;
        }
        DeclarationRestorer restorer = DeclarationRestorer.of(data, options, listener);
        SavedDeclarations wanted = options.has(Flag.REPLACE) ? saved : restorer.notYetDeclared(saved);
        if (restorer.changesOtherGroups() && !wanted.equals(SavedDeclarations.NONE)) {
            wanted = changesToAllGroups(wanted);
        }
        forceableProblems.addAll(restorer.check(wanted));
        return wanted;
    }

    /** Returns the entries that would change anything, so that the other groups keep as much as possible. */
    private SavedDeclarations changesToAllGroups(SavedDeclarations wanted) throws IOException {
        return wanted.differingFrom(target.withRetries(
                () -> SavedDeclarations.of(data, target.shards().get(0).primary(), target.access(), warning -> {})));
    }

    /**
     * Throws if the keys exceed the {@code maxmemory} that a shard has now. It uses lower bounds, so it never refuses a
     * restore that fits.
     */
    private void requireEnoughMemory() throws IOException, InterruptedException {
        for (ShardMap.Shard shard : target.shards()) {
            ServerReply memory = target.ask(shard, "INFO", "memory");
            long used = memory.infoNumber("used_memory");
            long limit = memory.infoNumber("maxmemory");
            if (incoming.of(shard.slots()) > 0 && exceeds(shard, used, limit)) {
                throw new RestoreFailure(data.describe(shard) + " would receive at least "
                        + incoming.of(shard.slots())
                        + " bytes, but has only " + Math.max(0, limit - used) + " left of its maxmemory of " + limit
                        + ". Raise maxmemory with `slotkeeper settings set`"
                        + (data.isGroup() ? "" : ", or add shards"));
            }
        }
    }

    /** Returns why a {@code maxmemory} from the backup is too small for this cluster, or empty if it may be enough. */
    private Optional<String> checkSavedLimit(long limit) throws IOException, InterruptedException {
        for (ShardMap.Shard shard : target.shards()) {
            long used = target.ask(shard, "INFO", "memory").infoNumber("used_memory");
            if (exceeds(shard, used, limit)) {
                return Optional.of("The backup sets maxmemory " + limit + ", but "
                        + data.describe(shard)
                        + " needs at least " + (used + incoming.of(shard.slots()))
                        + " bytes, so it would evict keys or refuse writes."
                        + " Add --skip-setting maxmemory to keep the limit of this "
                        + data.kind() + ".");
            }
        }
        return Optional.empty();
    }

    private boolean exceeds(ShardMap.Shard shard, long used, long limit) throws IOException, InterruptedException {
        if (limit <= 0 || used + incoming.of(shard.slots()) <= limit) {
            return false;
        }
        // Keys that exist are already part of the used memory. Finding them takes a pass over the backup, so it is done
        // only now.
        if (!existingKeysDeducted && target.keys() > 0) {
            incoming = new SlotBytes();
            input.findAbsent(target, key -> !key.isExpiredAt(target.nowMillis()), incoming::add);
        }
        existingKeysDeducted = true;
        return used + incoming.of(shard.slots()) > limit;
    }

    private boolean checkDuplicates() throws IOException, InterruptedException {
        long duplicates = input.countDuplicates(target.nowMillis());
        if (duplicates > 0) {
            forceableProblems.add(duplicates + " keys occur in more than one of the files. The "
                    + (options.has(Flag.REPLACE) ? "last" : "first") + " file that has a key wins.");
        }
        return duplicates > 0;
    }

    /** The RDB size of keys, by slot. It is a lower bound of the memory that they need on a server. Thread-safe. */
    private static final class SlotBytes {
        private final AtomicLongArray bytes = new AtomicLongArray(KeySlot.SLOTS);

        void add(RdbKey key) {
            bytes.addAndGet(key.slot(), key.size());
        }

        long of(SlotSet slots) {
            return slots.stream().mapToLong(bytes::get).sum();
        }
    }
}
