package io.slotkeeper.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.cli.CommandRun;
import io.slotkeeper.cli.setup.inventory.Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Inventories for tests. Their addresses are reserved for documentation, and no test connects to them. */
final class Inventories {
    static final String HOSTS = """
            coordinators: [db1, db2, db3]
            hosts:
              db1: {address: 192.0.2.1, zone: a}
              db2: {address: 192.0.2.2, zone: b}
              db3: {address: db3.example, zone: c}
            """;
    static final String GROUP = HOSTS + "groups:\n  mymaster: {hosts: [db1, db2, db3]}\n";
    static final String CLUSTER = HOSTS + "cluster: {shards: 3, hosts: [db1, db2, db3], ports: [6379, 6380]}\n";

    private Inventories() {}

    /** Runs {@code setup}, whose output is then in the subdirectory {@code production}. */
    static CommandRun setup(Path directory, String inventory) throws IOException {
        return CommandRun.of(
                "setup",
                Files.writeString(directory.resolve("production.yaml"), inventory)
                        .toString());
    }

    static Bundle firstBundle(Path directory, String inventory) throws IOException {
        CommandRun run = setup(directory, inventory);
        assertThat(run.code()).as(run.err()).isZero();
        return Bundle.read(directory.resolve("production/bundles/db1.bundle"));
    }
}
