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
                "Writes what the coordinators' log has led to into a file, while they run. It holds no keys of Redis.")
public final class BackupCommand extends ClientCommand {
    @Parameters(paramLabel = "FILE", description = "Written anew; an earlier one is replaced once this one is whole.")
    Path file;

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        String answer = output.ask(terminal, () -> client.get("/v1/backup"));
        try {
            replace(file.toAbsolutePath(), answer);
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "The backup cannot be written to " + file + ": " + e + ".", e);
        }
        terminal.message("Version " + Json.text(Json.parse(answer).path("version")) + " of the slot map is in " + file
                + "; `slotkeeper coordinator restore` begins from it.");
    }

    /** A temporary file is for its owner only, as this has to be: it holds the hashes of declared users' passwords. */
    private static void replace(Path whole, String text) throws IOException {
        Path partial = Files.createTempFile(Objects.requireNonNullElse(whole.getParent(), whole), "backup", ".part");
        try {
            Files.writeString(partial, text, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Files.move(partial, whole, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
    }
}
