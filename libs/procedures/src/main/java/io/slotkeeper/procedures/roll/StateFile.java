package io.slotkeeper.procedures.roll;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The file that holds the {@link RollProgress} of a cluster's latest roll. Only its owner can read it. */
record StateFile(Path path, String clusterId) {
    static StateFile of(RollSettings settings, String clusterId) {
        Path path = settings.stateFile()
                .orElseGet(() -> stateHome(settings.environment())
                        .resolve("slotkeeper")
                        .resolve("roll-" + clusterId.replaceAll("[^\\w-]", "_") + ".json"));
        return new StateFile(path.toAbsolutePath(), clusterId);
    }

    private static Path stateHome(Map<String, String> environment) {
        String configured = environment.getOrDefault("XDG_STATE_HOME", "");
        return configured.isEmpty()
                ? Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")), ".local", "state")
                : Path.of(configured);
    }

    /** Runs an action while no other process can use this file. The lock ends with the process, even after a kill. */
    <T> T locked(Supplier<T> action) {
        try {
            Files.createDirectories(path.getParent());
            try (FileChannel lock =
                    FileChannel.open(sibling(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                if (lock.tryLock() == null) {
                    throw CommandFailure.failed("Another roll is running with " + path + ". Wait for it, or stop it.");
                }
                return action.get();
            }
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    Optional<RollProgress> read() {
        try {
            JsonNode json = new ObjectMapper().readTree(Files.readString(path));
            if (json.isMissingNode()) {
                return Optional.empty();
            }
            if (!json.has("runIds") || !json.path("clusterId").asText().equals(clusterId)) {
                throw foreign();
            }
            return Optional.of(RollProgress.fromJson(json));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (JsonProcessingException e) {
            // The parser's message would quote the file.
            throw foreign();
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /** Replaces the file atomically. */
    void write(RollProgress progress) {
        try {
            Path next = Files.createTempFile(path.getParent(), "roll-", ".tmp");
            Files.writeString(next, progress.toJson(Instant.now()), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Files.move(next, path, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /** Creates an empty file for a command's output, in place of that of the previous command. */
    Path newOutputFile() {
        try {
            Path empty = Files.createTempFile(path.getParent(), "roll-", ".tmp");
            return Files.move(empty, sibling(".out"), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private Path sibling(String suffix) {
        return path.resolveSibling(path.getFileName() + suffix);
    }

    private CommandFailure foreign() {
        return CommandFailure.failed(
                path + " does not hold a roll of this cluster. Delete it, or name another --state-file.");
    }

    private CommandFailure unusable(IOException cause) {
        return new CommandFailure(
                ExitCode.FAILED,
                "The state file " + path + " cannot be used (" + cause + "). Name another one with --state-file.",
                cause);
    }
}
