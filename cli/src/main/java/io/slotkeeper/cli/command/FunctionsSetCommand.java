package io.slotkeeper.cli.command;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.codec.SavedText;
import io.slotkeeper.transfer.backup.LibraryLoader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code slotkeeper functions set}. */
@Command(
        name = "functions set",
        description =
                "Loads or replaces a function library on all current and future shards. Requires Redis 7 or later.")
public final class FunctionsSetCommand extends DeclareCommand {
    @Parameters(paramLabel = "FILE", description = "Library code as for FUNCTION LOAD, starting with #!lua name=NAME.")
    Path file;

    @Override
    Map<String, Object> request() {
        try {
            String code = SavedText.decode(Files.readAllBytes(file));
            String name = LibraryLoader.byName(List.of(code.getBytes(StandardCharsets.UTF_8))).keySet().stream()
                    .findFirst()
                    .orElse("");
            if (name.isEmpty()) {
                throw new CommandFailure(
                        ExitCode.USAGE, file + " is not a function library: its first line must be #!lua name=NAME.");
            }
            return Map.of("function", name, "code", code);
        } catch (MalformedEncodingException e) {
            throw new CommandFailure(ExitCode.USAGE, file + " cannot be used: " + e.getMessage() + ".", e);
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.USAGE, file + " cannot be read: " + e + ".", e);
        }
    }
}
