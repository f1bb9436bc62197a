package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.admin.ProblemException;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.codec.SavedText;
import io.slotkeeper.core.declare.DeclarationRules;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code slotkeeper users import}. */
@Command(
        name = "users import",
        description = "Imports the users of an ACL file as managed users on all nodes. Validates the whole"
                + " file first, and leaves other users unchanged.")
public final class UsersImportCommand extends ClientCommand {
    private static final String CHECK_PATH = DeclareCommand.PATH + "/check";
    private static final int MAX_BYTES = 8 << 20;

    @Parameters(
            paramLabel = "FILE",
            description = "An aclfile or the output of ACL LIST; - for standard input. Passwords are sent only as"
                    + " SHA-256 hashes.")
    Path file;

    @Option(names = "--dry-run", fallbackValue = "true", description = "Only validates the file.")
    boolean dryRun;

    @Mixin
    GroupOption scope = new GroupOption();

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        AclFile parsed = AclFile.parse(read());
        failIfAny(parsed.problems());
        if (parsed.users().isEmpty()) {
            throw new CommandFailure(ExitCode.FAILED, source() + " defines no user. Nothing was changed.");
        }
        List<AclFile.User> users = output.call(terminal, () -> check(client, terminal, parsed.users()));
        if (!dryRun) {
            declare(client, terminal, users);
        }
        List<String> skipped = parsed.users().stream()
                .filter(user -> !users.contains(user))
                .map(AclFile.User::name)
                .toList();
        report(terminal, users.stream().map(AclFile.User::name).toList(), skipped);
    }

    private boolean isStandardInput() {
        return file.toString().equals("-");
    }

    private String source() {
        return isStandardInput() ? "Standard input" : "The file " + file;
    }

    private String read() {
        try (InputStream in = isStandardInput() ? System.in : Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new CommandFailure(
                        ExitCode.USAGE, source() + " is larger than 8 MiB, the limit for an ACL file.");
            }
            return SavedText.decode(bytes);
        } catch (MalformedEncodingException e) {
            throw new CommandFailure(ExitCode.USAGE, source() + " cannot be used: " + e.getMessage() + ".", e);
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    source() + " cannot be read (" + e.getClass().getSimpleName() + ").",
                    e);
        }
    }

    /**
     * Validates the users with the coordinator, and returns those to import: all except the user that the agents log in
     * with.
     */
    private List<AclFile.User> check(CoordinatorClient client, Terminal terminal, List<AclFile.User> users) {
        List<AclFile.User> accepted = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (AclFile.User user : users) {
            try {
                client.post(CHECK_PATH, request(user), ELECTION_ALLOWANCE);
                accepted.add(user);
            } catch (ProblemException e) {
                switch (e.code()) {
                    case "AGENT_USER" ->
                        terminal.message("Skipping user '" + user.name() + "': the agents log in with it.");
                    case "DECLARATION_REFUSED" ->
                        problems.add("line " + user.line() + ", user '" + user.name() + "': " + e.detail());
                    default -> throw e;
                }
            }
        }
        int total = countAfterImport(client, accepted);
        if (total > DeclarationRules.MAX_DECLARATIONS) {
            problems.add(
                    "the cluster would have " + total + " managed users, settings and function libraries; the limit is "
                            + DeclarationRules.MAX_DECLARATIONS);
        }
        failIfAny(problems);
        return accepted;
    }

    private int countAfterImport(CoordinatorClient client, List<AclFile.User> users) {
        JsonNode declared = Json.parse(client.get(scope.path(DeclareCommand.PATH)));
        Set<String> names = new HashSet<>(declared.path("users").findValuesAsText("name"));
        users.forEach(user -> names.add(user.name()));
        return names.size()
                + declared.path("settings").size()
                + declared.path("functions").size();
    }

    private void failIfAny(List<String> problems) {
        if (!problems.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    source() + " cannot be imported. Nothing was changed.\n  " + String.join("\n  ", problems));
        }
    }

    private void declare(CoordinatorClient client, Terminal terminal, List<AclFile.User> users) {
        for (int done = 0; done < users.size(); done++) {
            AclFile.User user = users.get(done);
            try {
                String answer = output.call(
                        terminal, () -> client.post(DeclareCommand.PATH, request(user), ELECTION_ALLOWANCE));
                if (!output.json()) {
                    terminal.line(Json.text(Json.parse(answer).path("text")));
                }
            } catch (CommandFailure e) {
                throw new CommandFailure(
                        e.exitCode(),
                        "The import stopped at user '" + user.name() + "', after " + done + " of " + users.size()
                                + " users. It is safe to run it again. Cause: " + e.getMessage(),
                        e);
            }
        }
    }

    private String request(AclFile.User user) {
        return scope.body(Map.of("user", user.name(), "rules", user.rules()));
    }

    private void report(Terminal terminal, List<String> users, List<String> skipped) {
        String count = users.size() + (users.size() == 1 ? " user" : " users");
        if (output.json()) {
            Map<String, Object> result = new LinkedHashMap<>();
            result.put("dryRun", dryRun);
            result.put("users", users);
            result.put("skipped", skipped);
            terminal.line(Json.write(result));
        } else if (dryRun) {
            terminal.line("Would import " + count + (users.isEmpty() ? "" : ": " + String.join(", ", users))
                    + ". Nothing was changed.");
        } else {
            terminal.line("Imported " + count + ".");
        }
    }
}
