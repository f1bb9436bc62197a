package io.slotkeeper.cli.process;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.coordinator.consensus.ConsensusOptions;
import io.slotkeeper.coordinator.consensus.DataDirectory;
import io.slotkeeper.coordinator.consensus.DataDirectoryException;
import io.slotkeeper.coordinator.consensus.SnapshotFile;
import io.slotkeeper.core.codec.LaterReleaseException;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.codec.SavedText;
import io.slotkeeper.core.raftlog.ClusterState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;

/** Reads a coordinator backup: a file with the response of {@code GET /v1/backup}. Methods block. */
public final class BackupFile {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private BackupFile() {}

    /**
     * Creates a coordinator's data directory from a backup.
     *
     * @return the restored slot map version
     * @throws CommandFailure if the file is not a backup, or the directory is not empty
     */
    public static long restore(Path file, ConsensusOptions coordinator) {
        ClusterState state = read(file);
        try {
            DataDirectory.restore(coordinator, state);
        } catch (DataDirectoryException e) {
            throw new CommandFailure(ExitCode.FAILED, e.getMessage(), e);
        }
        return state.map().version();
    }

    private static ClusterState read(Path file) {
        try {
            JsonNode backup = MAPPER.readTree(SavedText.decode(Files.readAllBytes(file)));
            byte[] content = Base64.getDecoder().decode(backup.path("backup").asText());
            return SnapshotFile.decode(file, content);
        } catch (JsonProcessingException
                | IllegalArgumentException
                | MalformedEncodingException
                | DataDirectoryException e) {
            if (e.getCause() instanceof LaterReleaseException) {
                throw new CommandFailure(ExitCode.FAILED, e.getMessage(), e);
            }
            throw new CommandFailure(
                    ExitCode.FAILED,
                    file
                            + " is not a coordinator backup, or is truncated. Use a file written by `slotkeeper"
                            + " coordinator backup`.",
                    e);
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, file + " cannot be read (" + e + ").", e);
        }
    }
}
