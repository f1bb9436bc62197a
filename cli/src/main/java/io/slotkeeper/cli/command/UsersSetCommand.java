package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.DurationConverter;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.SecretFile;
import io.slotkeeper.commandline.Terminal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code slotkeeper users set}. */
@Command(
        name = "users set",
        description =
                "Declares an ACL user for all nodes, also those that join or come back later. Omitted rules or passwords"
                        + " stay as they are declared, or as the nodes have them.")
public final class UsersSetCommand extends DeclareCommand {
    @Parameters(paramLabel = "NAME", description = "The user. Agents' own users cannot be declared.")
    String name;

    @Option(
            names = "--rules",
            paramLabel = "RULES",
            description =
                    "Rights, as ACL SETUSER takes them, such as '~app:* +@all -@admin'. They replace the present ones.")
    String rules;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description =
                    "Holds the new password in one line; it replaces the present one. Only its SHA-256 leaves this command.")
    Path passwordFile;

    @Option(
            names = "--overlap",
            paramLabel = "DURATION",
            defaultValue = "0",
            converter = DurationConverter.class,
            description = "The former password stays valid for so long, and the command waits: nobody is refused while"
                    + " applications get the new one. Default: ${DEFAULT-VALUE}.")
    Duration overlap;

    @Override
    Map<String, Object> request() {
        if (rules == null && passwordFile == null) {
            throw new ParameterException(spec.commandLine(), "Say what is new: --rules, --password-file, or both.");
        }
        if (!overlap.isZero() && passwordFile == null) {
            throw new ParameterException(spec.commandLine(), "--overlap is for a new password; add --password-file.");
        }
        Optional<String> password = SecretFile.read("password", "--password-file", passwordFile, null);
        String words = (rules == null ? "" : rules.strip())
                + password.map(text -> " #" + AclFile.hash(text)).orElse("");
        Map<String, Object> request = new LinkedHashMap<>();
        request.put("user", name);
        request.put("rules", words.strip());
        return request;
    }

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        Map<String, Object> request = request();
        if (!overlap.isZero()) {
            Map<String, Object> both = new LinkedHashMap<>(request);
            both.put("keepPasswords", true);
            output.ask(terminal, () -> client.post(PATH, Json.write(both), ANSWER_SLACK));
            terminal.message("Both passwords are valid for " + overlap.toSeconds()
                    + " s. Should this command end before, run it again" + " without --overlap.");
            sleep();
        }
        declare(client, terminal, request);
    }

    private void sleep() {
        try {
            // For so long both passwords were to be valid.
            TimeUnit.MILLISECONDS.sleep(overlap.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, "Interrupted: both passwords are valid.", e);
        }
    }
}
