package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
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
        description = "Creates or updates an ACL user on all nodes, including those that join or restart"
                + " later. Omitted rules or passwords stay unchanged.")
public final class UsersSetCommand extends DeclareCommand {
    @Parameters(paramLabel = "NAME", description = "User name. The agents' own users are refused.")
    String name;

    @Option(
            names = "--rules",
            paramLabel = "RULES",
            description = "ACL SETUSER rules that replace the current ones, such as '~app:* +@all -@admin'.")
    String rules;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "File with the password that replaces the current one. Only its SHA-256 hash is sent.")
    Path passwordFile;

    @Option(
            names = "--overlap",
            paramLabel = "DURATION",
            defaultValue = "0",
            converter = DurationConverter.class,
            description = "Keeps the old password valid this long, so that applications can switch. The command"
                    + " waits until then. Default: ${DEFAULT-VALUE}.")
    Duration overlap;

    @Override
    Map<String, Object> request() {
        if (rules == null && passwordFile == null) {
            throw new ParameterException(
                    spec.commandLine(), "Nothing to change: specify --rules, --password-file, or both.");
        }
        if (!overlap.isZero() && passwordFile == null) {
            throw new ParameterException(spec.commandLine(), "--overlap needs --password-file.");
        }
        Optional<String> password = SecretFile.read("password", "--password-file", passwordFile, null);
        String combinedRules = (rules == null ? "" : rules.strip())
                + password.map(text -> " #" + AclFile.hash(text)).orElse("");
        Map<String, Object> request = new LinkedHashMap<>();
        request.put("user", name);
        request.put("rules", combinedRules.strip());
        return request;
    }

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        Map<String, Object> request = request();
        if (!overlap.isZero()) {
            Map<String, Object> withOldPasswords = new LinkedHashMap<>(request);
            withOldPasswords.put("keepPasswords", true);
            output.call(terminal, () -> client.post(PATH, scope.body(withOldPasswords), ELECTION_ALLOWANCE));
            terminal.message("Both passwords are valid for " + overlap.toSeconds()
                    + " s. If this command is interrupted, run it again without --overlap to revoke the old password.");
            waitForOverlap();
        }
        declare(client, terminal, request);
    }

    private void waitForOverlap() {
        try {
            // Both passwords stay valid during this wait.
            TimeUnit.MILLISECONDS.sleep(overlap.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, "Interrupted: both passwords are valid.", e);
        }
    }
}
