package io.slotkeeper.transfer.backup;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.transfer.backup.RestoreOptions.Flag;
import io.slotkeeper.transfer.node.DataScope;
import io.slotkeeper.transfer.node.ShardMap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Parses a backup and checks it against the cluster, without changing anything.
 *
 * <pre>
 * always refused            a damaged backup; a cluster that holds keys; keys in databases that it lacks; too little
 *                           memory; a value above proto-max-bulk-len; changes to other groups without their flag
 * refused without --force   values, functions, users or settings that the servers cannot hold; a saved maxmemory that
 *                           is too small; missing search indexes; the base of an AOF; files that share keys; resuming with a different backup
 * </pre>
 */
final class RestorePlanner {
    private final DataScope data;
    private final RestoreTarget target;
    private final RestoreOptions options;
    private final Consumer<String> listener;
    private final List<String> forceableProblems = new ArrayList<>();

    RestorePlanner(RestoreTarget target, RestoreOptions options, Consumer<String> listener) {
        this.data = target.data();
        this.target = target;
        this.options = options;
        this.listener = listener;
    }

    /** Returns the plan, or throws with the reasons why the restore is refused. */
    RestorePlan plan(BackupSource source, ShardWorkers workers) throws IOException, InterruptedException {
        Optional<String> unfinished = new RestoreMarker(target).read();
        if (unfinished.isEmpty()) {
            requireEmptyCluster();
        }
        KeyTally tally = new KeyTally(target);
        Selection selection = options.selection(data);
        RestoreInput input = new RestoreInput(
                source, selection, source.inspect(workers, selection, target.nowMillis(), tally), workers);
        boolean sameBackup = unfinished.equals(Optional.of(input.contents().id()));
        if (unfinished.isPresent() && !sameBackup) {
            requireEmptyCluster();
        }
        checkBackup(input);
        boolean full = isFull(unfinished.isPresent(), sameBackup);
        checkValues(input, tally);
        if (full || options.match().isEmpty()) {
            SearchIndexes.missingFrom(target, source.manifest().indexNames()).ifPresent(forceableProblems::add);
        }
        Predicate<ShardMap.Shard> functionShards =
                shard -> full || (options.match().isEmpty() && shard.slots().intersects(selection.slots()));
        checkFunctions(input.contents(), functionShards);
        SavedDeclarations declarations = full ? declarations(input) : SavedDeclarations.NONE;
        checkMemory(new MemoryCheck(target, input, tally.bytes()), declarations);
        boolean duplicates = checkDuplicates(input);
        if (!forceableProblems.isEmpty() && !options.has(Flag.FORCE)) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "Nothing was restored. " + String.join(" ", forceableProblems)
                            + " To restore anyway, add --force.");
        }
        forceableProblems.forEach(problem -> listener.accept("Warning: " + problem));
        return new RestorePlan(input, tally, full, functionShards, declarations, duplicates);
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

    private void checkBackup(RestoreInput input) throws IOException {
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

    private void checkValues(RestoreInput input, KeyTally tally) throws IOException, InterruptedException {
        forceableProblems.addAll(tally.obstacles());
        tally.losses().forEach(listener);
        KeySample rejected = tally.needsModules() ? ModuleProbe.rejectedKeys(input, target) : new KeySample();
        if (rejected.count() > 0) {
            forceableProblems.add("The servers lack the module for " + rejected + ".");
        }
    }

    private void checkFunctions(BackupContents contents, Predicate<ShardMap.Shard> functionShards) throws IOException {
        List<ShardMap.Shard> shards =
                target.shards().stream().filter(functionShards).toList();
        if (shards.isEmpty() && options.match().isPresent()) {
            listener.accept(
                    "--match restores only keys. Functions, users and settings are restored without it, or with --resume.");
        }
        if (contents.libraryCount() > 0) {
            new LibraryLoader(target, listener).obstacle(shards).ifPresent(forceableProblems::add);
        }
    }

    private SavedDeclarations declarations(RestoreInput input) throws IOException, InterruptedException {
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

    private void checkMemory(MemoryCheck memoryCheck, SavedDeclarations declarations)
            throws IOException, InterruptedException {
        memoryCheck.requireEnoughMemory();
        memoryCheck.checkSavedLimit(declarations.maxmemory()).ifPresent(forceableProblems::add);
    }

    private boolean checkDuplicates(RestoreInput input) throws IOException, InterruptedException {
        long duplicates = DuplicateKeys.count(input, target.nowMillis());
        if (duplicates > 0) {
            forceableProblems.add(duplicates + " keys occur in more than one of the files. The "
                    + (options.has(Flag.REPLACE) ? "last" : "first") + " file that has a key wins.");
        }
        return duplicates > 0;
    }
}
