package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.admin.ProblemException;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.codec.SavedText;
import io.slotkeeper.core.declare.DeclarationRules;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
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
    private static final int MAX_BYTES = 8 << 20;

    @Parameters(
            paramLabel = "FILE",
            description = "An aclfile or the output of ACL LIST; - for standard input. Passwords are sent only as"
                    + " SHA-256 hashes.")
    Path file;

    @Option(names = "--dry-run", fallbackValue = "true", description = "Only validates the file.")
    boolean dryRun;

    @Mixin
    GroupOption scope;

    @Override
    void run() {
        AclFile parsed = AclFile.parse(read());
        failIfAny(parsed.problems());
        if (parsed.users().isEmpty()) {
            throw CommandFailure.failed(source() + " defines no user. Nothing was changed.");
        }
        List<AclFile.User> users = send(() -> check(parsed.users()));
        if (!dryRun) {
            declareAll(users);
        }
        List<String> skipped = parsed.users().stream()
                .filter(user -> !users.contains(user))
                .map(AclFile.User::name)
                .toList();
        report(users.stream().map(AclFile.User::name).toList(), skipped);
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
    private List<AclFile.User> check(List<AclFile.User> users) {
        List<AclFile.User> accepted = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (AclFile.User user : users) {
            try {
                post(DeclareCommand.PATH + "/check", user);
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
        int total = countAfterImport(accepted);
        if (total > DeclarationRules.MAX_DECLARATIONS) {
            problems.add(
                    "the cluster would have " + total + " managed users, settings and function libraries; the limit is "
                            + DeclarationRules.MAX_DECLARATIONS);
        }
        failIfAny(problems);
        return accepted;
    }

    private int countAfterImport(List<AclFile.User> users) {
        JsonNode declared = client.read(scope.path(DeclareCommand.PATH));
        Set<String> names = new HashSet<>(declared.path("users").findValuesAsText("name"));
        users.forEach(user -> names.add(user.name()));
        return names.size()
                + declared.path("settings").size()
                + declared.path("functions").size();
    }

    private void failIfAny(List<String> problems) {
        if (!problems.isEmpty()) {
            throw CommandFailure.failed(
                    source() + " cannot be imported. Nothing was changed.\n  " + String.join("\n  ", problems));
        }
    }

    private void declareAll(List<AclFile.User> users) {
        for (int done = 0; done < users.size(); done++) {
            AclFile.User user = users.get(done);
            try {
                String answer = send(() -> post(DeclareCommand.PATH, user));
                if (!output.json()) {
                    terminal.line(Json.sentence(answer));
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

    private String post(String path, AclFile.User user) {
        ObjectNode request = Json.object().put("user", user.name()).put("rules", user.rules());
        return client.post(path, request.put("group", scope.group), ELECTION_ALLOWANCE);
    }

    private void report(List<String> users, List<String> skipped) {
        String count = Units.count(users.size(), "user");
        if (output.json()) {
            terminal.line(Json.write(
                    Json.object().put("dryRun", dryRun).putPOJO("users", users).putPOJO("skipped", skipped)));
        } else if (dryRun) {
            terminal.line("Would import " + count + (users.isEmpty() ? "" : ": " + String.join(", ", users))
                    + ". Nothing was changed.");
        } else {
            terminal.line("Imported " + count + ".");
        }
    }
}
