package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Backs up, empties and restores a cluster while slots migrate and hosts fail. */
class BackupStormIT {
    /** Enough keys per slot that restoring the migrating slots takes several seconds. */
    private static final int KEYS_IN_A_SLOT = 100;

    @Test
    void allKeysAreRestored() throws IOException {
        try (Storm storm = new Storm("backup-storm", MigrationIT.slots())) {
            storm.fill("many", KEYS_IN_A_SLOT);
            storm.runRounds(round -> {
                Path backups = storm.cluster().scratch().resolve("backups");
                // Most keys migrate at once, so their copies can double the size of one backup but not of the next.
                run(storm, round, "backup", "--to=" + backups, "--keep=1", "--max-drop=100", "--throttle=5M");
                storm.empty();
                run(storm, round, "restore", backups.toString());
                storm.assertAllKeysIntact();
            });
        }
    }

    private static void run(Storm storm, int round, String... arguments) {
        CompletableFuture<CommandResult> running =
                CompletableFuture.supplyAsync(() -> storm.cluster().cli(arguments));
        // A node without free memory aborts a restore, and neither command starts without a coordinator.
        storm.injectDuringMigration(round, "SHORTAGE_OF_MEMORY|.*LEADER");
        storm.cluster().heal();
        CommandResult result = running.join();
        System.out.println(result);
        assertThat(result.code()).as(result.toString()).isZero();
        storm.awaitOperations();
    }
}
