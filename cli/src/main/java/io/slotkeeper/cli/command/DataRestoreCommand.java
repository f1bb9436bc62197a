package io.slotkeeper.cli.command;

import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.transfer.backup.BackupSource;
import io.slotkeeper.transfer.backup.Manifest;
import io.slotkeeper.transfer.backup.Restore;
import io.slotkeeper.transfer.backup.RestoreOptions;
import io.slotkeeper.transfer.backup.RestoreOptions.Flag;
import io.slotkeeper.transfer.backup.RestoreResult;
import io.slotkeeper.transfer.node.DataScope;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.ShardMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code slotkeeper restore}. */
@Command(
        name = "restore",
        description = "Restores a backup into an empty group, or an empty cluster with any number of shards, or"
                + " selected keys into one that is in use. Verifies the whole backup first.")
public final class DataRestoreCommand extends ClientCommand {
    @Mixin
    DataSetOption dataSet;

    @Mixin
    BackupInput input;

    @Option(
            names = "--match",
            paramLabel = "PATTERN",
            description =
                    "Restores only keys that match this SCAN pattern, such as 'user:*'. The cluster need not be empty.")
    String match;

    @Option(
            names = "--shard",
            paramLabel = "SHARD",
            split = ",",
            description = "Restores only this shard's slots: its current ones, or else those in the backup. The"
                    + " cluster need not be empty.")
    List<String> shards = new ArrayList<>();

    @Option(
            names = "--slots",
            paramLabel = "SLOTS",
            description = "Restores only these slots, such as 7,100-199. The cluster need not be empty.")
    String slots;

    @Option(
            names = "--resume",
            fallbackValue = "true",
            description = "Continues an interrupted restore by adding the missing keys, functions, users and settings.")
    boolean resume;

    @Option(
            names = "--replace",
            fallbackValue = "true",
            description = "Overwrites existing data instead of keeping it.")
    boolean replace;

    @Option(
            names = "--skip-other-databases",
            fallbackValue = "true",
            description = "Skips keys in databases other than 0.")
    boolean skipOtherDatabases;

    @Option(
            names = "--skip-setting",
            paramLabel = "NAME",
            split = ",",
            description = "Skips this managed setting, such as maxmemory.")
    List<String> skippedSettings = new ArrayList<>();

    @Option(
            names = "--skip-managed",
            fallbackValue = "true",
            description = "Leaves the managed users, settings and functions as they are.")
    boolean skipManaged;

    @Option(
            names = "--change-other-groups",
            fallbackValue = "true",
            description =
                    "Applies the backup's managed users, settings and functions to all groups, instead of this one.")
    boolean changeOtherGroups;

    @Option(
            names = "--force",
            fallbackValue = "true",
            description = "Restores even if a check fails, for example for unsupported values or a maxmemory that"
                    + " would evict keys.")
    boolean force;

    @Option(
            names = "--yes",
            fallbackValue = "true",
            description = "Restores the newest backup of a series even if it is much smaller than an earlier one.")
    boolean yes;

    @Option(names = "--dry-run", fallbackValue = "true", description = "Only runs the checks.")
    boolean dryRun;

    @Mixin
    RedisLoginOptions login;

    @Mixin
    RedisTlsOptions tls;

    private DataScope selected;

    @Override
    void run() {
        Optional<SlotSet> listedSlots = Optional.ofNullable(slots).map(this::parseSlots);
        Set<String> skipped = skippedSettings.stream()
                .map(name -> name.strip().toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
        require(!skipManaged || !changeOtherGroups, "Use either --skip-managed or --change-other-groups.");
        NodeAccess access = tls.access(login);
        input.read(
                environment.get(),
                terminal,
                () -> send(this::select).group(),
                this::confirm,
                source -> report(source, send(() -> {
                    DataScope data = select();
                    Optional<SlotSet> chosenSlots = Stream.concat(
                                    listedSlots.stream(), shards.stream().map(id -> slotsOf(id.strip(), data, source)))
                            .reduce(SlotSet::union);
                    RestoreOptions options =
                            new RestoreOptions(Optional.ofNullable(match), chosenSlots, flags(), skipped);
                    try (WaitReports waits = new WaitReports(terminal)) {
                        return new Restore(data, waits.watch(access), options, terminal::message).run(source);
                    }
                })));
    }

    private void confirm(String doubt) {
        terminal.message("Warning: " + doubt);
        if (!yes && !confirms("Type yes to use the newest backup anyway:")) {
            throw CommandFailure.failed(
                    "Nothing was restored. Name the subfolder of the backup to restore (see `slotkeeper backup list`), or add --yes to use the newest.");
        }
    }

    /** Chooses the target once, so that the backup that is opened for a group is restored into that group. */
    private DataScope select() {
        if (selected == null) {
            selected = dataSet.select(client);
        }
        if (selected.isGroup() && (slots != null || !shards.isEmpty())) {
            throw CommandFailure.failed("Nothing was restored: " + selected
                    + " has no shards or slots, so --shard and --slots do not apply."
                    + " Name a group with --group, and choose keys with --match.");
        }
        return selected;
    }

    private Set<Flag> flags() {
        Map<Flag, Boolean> given = Map.of(
                Flag.REPLACE, replace,
                Flag.RESUME, resume,
                Flag.FORCE, force,
                Flag.SKIP_OTHER_DATABASES, skipOtherDatabases,
                Flag.SKIP_MANAGED, skipManaged,
                Flag.CHANGE_OTHER_GROUPS, changeOtherGroups,
                Flag.DRY_RUN, dryRun);
        return Stream.of(Flag.values()).filter(given::get).collect(Collectors.toSet());
    }

    /**
     * Returns the slots of a shard. After {@code reassign}, a lost shard owns no slots, and only the backup records
     * which ones it had.
     */
    private SlotSet slotsOf(String id, DataScope cluster, BackupSource source) {
        for (ShardMap.Shard shard : cluster.map().shards()) {
            if (shard.id().equals(id)) {
                terminal.message("Shard " + id + " owns the slots " + shard.slots() + ".");
                return shard.slots();
            }
        }
        for (Manifest.Dump dump : source.manifest().dumps()) {
            if (dump.shard().equals(id) && source.manifest().groupName().isEmpty()) {
                terminal.message("Shard " + id + " owns no slots now. In the backup it owned " + dump.slots() + ".");
                return SlotSet.parse(dump.slots());
            }
        }
        throw new ParameterException(
                spec.commandLine(), "No shard '" + id + "' owns slots in the cluster or in the backup.");
    }

    private SlotSet parseSlots(String text) {
        try {
            SlotSet parsed = SlotSet.parse(text);
            if (parsed.isEmpty()) {
                throw new IllegalArgumentException("it is empty");
            }
            return parsed;
        } catch (IllegalArgumentException e) {
            throw new ParameterException(
                    spec.commandLine(), "--slots needs slots and ranges such as 7,100-199: " + e.getMessage(), e);
        }
    }

    private void report(BackupSource source, RestoreResult result) {
        String expired = result.expired() == 0 ? "" : "; " + result.expired() + " had expired";
        if (output.json()) {
            terminal.line(Json.write(Json.object()
                    .put("dryRun", dryRun)
                    .put("restored", result.restored())
                    .put("present", result.present())
                    .put("unreadable", result.unreadable())
                    .put("expired", result.expired())
                    .putPOJO("problems", result.problems())));
        } else if (dryRun) {
            terminal.line(
                    source + " is intact, and up to " + result.restored() + " keys would be restored" + expired + ".");
        } else {
            terminal.line(result.restored() + " keys restored"
                    + (result.present() == 0 ? "" : "; " + result.present() + " already existed and are unchanged")
                    + expired + ".");
        }
        if (!result.problems().isEmpty()) {
            throw CommandFailure.failed("The restore " + (dryRun ? "would be" : "is") + " incomplete. "
                    + String.join(" ", result.problems()));
        }
    }
}
