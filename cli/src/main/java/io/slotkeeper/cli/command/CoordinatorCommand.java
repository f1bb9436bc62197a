package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The commands that inspect, change and back up the coordinators' Raft group. */
public abstract class CoordinatorCommand extends ClientCommand {
    private static final String PATH = "/v1/coordinators";
    /** Leaves time for a new coordinator to catch up with the Raft log. */
    private static final Duration TIMEOUT = Duration.ofSeconds(45);

    @Command(
            name = "coordinator list",
            description = "Lists the coordinators in the Raft group, and those waiting to be added.")
    public static final class CoordinatorListCommand extends CoordinatorCommand {
        @Override
        void run() {
            show(PATH, answer -> {
                Table table = new Table("COORDINATOR", "ADDRESS", "ROLE");
                for (JsonNode each : answer.path("coordinators")) {
                    table.row(
                            Cell.of(Json.text(each.path("id"))),
                            Cell.of(Json.text(each.path("address"))),
                            Cell.of(role(each)));
                }
                terminal.block(table.render(terminal.ansi()));
            });
        }

        private static String role(JsonNode coordinator) {
            if (!coordinator.path("present").asBoolean(true)) {
                return "unreachable";
            }
            if (coordinator.path("leads").asBoolean()) {
                return "leads";
            }
            return coordinator.path("votes").asBoolean() ? "votes" : "waits to be added";
        }
    }

    @Command(
            name = "coordinator add",
            description =
                    "Adds a coordinator to the running Raft group, or updates the address of a coordinator that has moved.")
    public static final class CoordinatorAddCommand extends CoordinatorCommand {
        @Parameters(
                paramLabel = "ID=HOST:PORT",
                description = "The coordinator's --id and Raft address. The coordinator must already be running.")
        String coordinator;

        @Override
        void run() {
            require(
                    coordinator.indexOf('=') > 0,
                    "'" + coordinator + "' is not a valid coordinator: use ID=HOST:PORT.");
            String[] parts = coordinator.split("=", 2);
            ObjectNode request = Json.object().put("id", parts[0].strip()).put("address", parts[1].strip());
            printSentence(() -> client.post(PATH, request, TIMEOUT));
        }
    }

    @Command(
            name = "coordinator remove",
            description = "Removes a coordinator from the running Raft group. The removed coordinator exits.")
    public static final class CoordinatorRemoveCommand extends CoordinatorCommand {
        @Parameters(paramLabel = "ID", description = "The coordinator's --id.")
        String coordinator;

        @Override
        void run() {
            printSentence(() -> client.delete(PATH + "/" + CoordinatorClient.segment(coordinator), TIMEOUT));
        }
    }

    @Command(
            name = "coordinator backup",
            description =
                    "Saves a snapshot of the running coordinators' state to a file. The snapshot contains no Redis keys.")
    public static final class CoordinatorBackupCommand extends CoordinatorCommand {
        @Parameters(paramLabel = "FILE", description = "File to write. An existing file is replaced atomically.")
        Path file;

        @Override
        void run() {
            String answer = send(() -> client.get("/v1/backup"));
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
            Path partial =
                    Files.createTempFile(Objects.requireNonNullElse(target.getParent(), target), "backup", ".part");
            try {
                Files.writeString(partial, text, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
                Files.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(partial);
            }
        }
    }
}
