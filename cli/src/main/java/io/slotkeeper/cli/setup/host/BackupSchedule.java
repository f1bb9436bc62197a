package io.slotkeeper.cli.setup.host;

import io.slotkeeper.cli.setup.inventory.Bundle;
import io.slotkeeper.cli.setup.inventory.Inventory.Backups;
import io.slotkeeper.cli.setup.inventory.InventoryNode;
import io.slotkeeper.cli.setup.inventory.Namespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The timer that runs {@code slotkeeper backup} for each group, or for the cluster, with one configuration file for each. */
record BackupSchedule(Bundle bundle, Backups backups) {
    private static final String USER = "slotkeeper";

    /** A backup that fails does not stop the others, and makes the service fail at the end. */
    private static final String SERVICE = """
            [Unit]
            Description=Slotkeeper backups
            Wants=network-online.target
            After=network-online.target
            ConditionPathExists=/usr/bin/slotkeeper

            [Service]
            Type=oneshot
            User=slotkeeper
            EnvironmentFile=-%s
            ExecStart=/bin/sh -c 'ls %s/*.yaml | xargs -n 1 /usr/bin/slotkeeper backup --config'
            Nice=10
            UMask=0077
            CacheDirectory=slotkeeper
            NoNewPrivileges=yes
            PrivateTmp=yes
            ProtectSystem=full
            """;

    /** Returns the schedule if this host makes the backups. */
    static Optional<BackupSchedule> of(Bundle bundle) {
        return bundle.inventory()
                .backups()
                .filter(backups -> backups.host().equals(bundle.host()))
                .map(backups -> new BackupSchedule(bundle, backups));
    }

    /** Returns the steps that start or stop the timer, once the files are written. */
    static List<Change> changes(Machine machine, Bundle bundle) throws IOException {
        String timer = bundle.namespace().backupUnits() + ".timer";
        Optional<BackupSchedule> schedule = of(bundle);
        List<Change> changes = new ArrayList<>();
        schedule.map(own -> own.backups.to())
                .filter(to -> to.startsWith("/") && Files.notExists(machine.path(to)))
                .ifPresent(to -> changes.add(
                        new Change("create the directory " + to, List.of(), () -> createTarget(machine, to))));
        boolean enabled = machine.isEnabled(timer);
        if (schedule.isPresent() != enabled) {
            changes.add(Change.systemctl(machine, enabled ? "stop" : "start", timer));
            changes.add(Change.systemctl(machine, enabled ? "disable" : "enable", timer));
        }
        return changes;
    }

    private static void createTarget(Machine machine, String to) throws IOException {
        Path directory = machine.path(to);
        HostFile.createDirectory(directory);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        machine.setOwner(directory, USER);
    }

    List<HostFile> files() {
        Namespace namespace = bundle.namespace();
        String units = HostSettings.UNITS + namespace.backupUnits();
        List<HostFile> files = new ArrayList<>();
        files.add(unit(units + ".service", SERVICE.formatted(namespace.file("backup.env"), namespace.file("backups"))));
        files.add(unit(
                units + ".timer",
                "[Timer]\nOnCalendar=" + calendar() + "\nPersistent=true\n\n[Install]\nWantedBy=timers.target"));
        Map<Optional<String>, InventoryNode> examples = new LinkedHashMap<>();
        bundle.inventory().nodes().forEach(node -> examples.putIfAbsent(node.group(), node));
        examples.values().forEach(node -> addDataSet(node, files));
        return files;
    }

    private String calendar() {
        int hours = backups.everyHours();
        return "*-*-* %02d%s:%02d:00"
                .formatted(
                        backups.at().getHour() % hours,
                        hours == 24 ? "" : "/" + hours,
                        backups.at().getMinute());
    }

    private static HostFile unit(String path, String text) {
        return HostFile.settings(path, HostSettings.HEADER + text, HostSettings.READABLE);
    }

    private void addDataSet(InventoryNode node, List<HostFile> files) {
        Map<String, String> settings =
                HostSettings.clientSettings(bundle.inventory(), addSecret(Bundle.ADMIN_TOKEN, files));
        settings.put("to", backups.to() + node.group().map(group -> "/" + group).orElse(""));
        node.group().ifPresent(group -> settings.put("group", group));
        node.access().user().ifPresent(user -> settings.put("redis-user", user));
        node.access().passwordFile().ifPresent(name -> settings.put("redis-password-file", addSecret(name, files)));
        if (node.access().tls()) {
            settings.put("redis-tls", "true");
            settings.put("redis-ca-file", bundle.namespace().caFile());
        }
        settings.putAll(backups.settings());
        String file = node.group().map(group -> "group-" + group).orElse("cluster");
        files.add(HostFile.settings(
                bundle.namespace().file("backups/" + file + ".yaml"),
                HostSettings.yaml(settings),
                HostSettings.READABLE));
    }

    private String addSecret(String name, List<HostFile> files) {
        String path = bundle.namespace().file("backups/" + name);
        files.add(HostFile.secret(path, bundle.secret(name), USER));
        return path;
    }
}
