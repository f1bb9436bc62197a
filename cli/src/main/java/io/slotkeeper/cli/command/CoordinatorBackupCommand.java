package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code slotkeeper coordinator backup}. */
@Command(
        name = "coordinator backup",
        description =
                "Saves a snapshot of the running coordinators' state to a file. The snapshot contains no Redis keys.")
public final class CoordinatorBackupCommand extends ClientCommand {
    @Parameters(paramLabel = "FILE", description = "File to write. An existing file is replaced atomically.")
    Path file;

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        String answer = output.call(terminal, () -> client.get("/v1/backup"));
        try {
            writeAtomically(file.toAbsolutePath(), answer);
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "Cannot write the backup to " + file + ": " + e + ".", e);
        }
        terminal.message("Saved the coordinator state (slot map version "
                + Json.text(Json.parse(answer).path("version")) + ") to " + file
                + ". Restore it with `slotkeeper coordinator restore`.");
    }

    /**
     * Replaces the file atomically. Only the owner can read a temporary file, which matters because the backup contains
     * the password hashes of managed users.
     */
    private static void writeAtomically(Path target, String text) throws IOException {
        Path partial = Files.createTempFile(Objects.requireNonNullElse(target.getParent(), target), "backup", ".part");
        try {
            Files.writeString(partial, text, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Files.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
    }
}
