package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.DurationConverter;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.SecretFile;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.codec.SavedText;
import io.slotkeeper.transfer.backup.LibraryLoader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for the ACL users, settings and function libraries that are managed on all nodes. */
public abstract class DeclareCommand extends ClientCommand {
    static final String PATH = "/v1/declared";

    @Mixin
    GroupOption scope;

    final String post(ObjectNode request) {
        return client.post(PATH, request.put("group", scope.group), ELECTION_ALLOWANCE);
    }

    final void declare(ObjectNode request) {
        printSentence(() -> post(request));
    }

    /** Prints one line for each managed item of a kind, which starts with the item's name. */
    final void list(String kind, String none, Function<JsonNode, String> details) {
        show(scope.path(PATH), answer -> {
            if (answer.path(kind).isEmpty()) {
                terminal.line(none);
            }
            answer.path(kind).forEach(item -> terminal.line(Json.text(item.path("name")) + details.apply(item)));
        });
    }

    @Command(name = "users list", description = "Lists the managed ACL users, without their passwords.")
    public static final class UsersListCommand extends DeclareCommand {
        @Override
        void run() {
            list(
                    "users",
                    "There are no managed users. Each node uses its own ACL users.",
                    user -> "  " + Json.text(user.path("rules")) + "  ("
                            + Units.count(user.path("passwords").asLong(), "password") + ")");
        }
    }

    @Command(
            name = "users set",
            description = "Creates or updates an ACL user on all nodes, including those that join or restart"
                    + " later. Omitted rules or passwords stay unchanged.")
    public static final class UsersSetCommand extends DeclareCommand {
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
        void run() {
            require(
                    rules != null || passwordFile != null,
                    "Nothing to change: specify --rules, --password-file, or both.");
            require(overlap.isZero() || passwordFile != null, "--overlap needs --password-file.");
            Optional<String> password = SecretFile.read("password", "--password-file", passwordFile, null);
            String combinedRules = (rules == null ? "" : rules.strip())
                    + password.map(text -> " #" + AclFile.hash(text)).orElse("");
            ObjectNode request = Json.object().put("user", name).put("rules", combinedRules.strip());
            if (!overlap.isZero()) {
                send(() -> post(request.deepCopy().put("keepPasswords", true)));
                terminal.message(
                        "Both passwords are valid for " + overlap.toSeconds()
                                + " s. If this command is interrupted, run it again without --overlap to revoke the old password.");
                sleep(overlap.toMillis(), "Interrupted: both passwords are valid.");
            }
            declare(request);
        }
    }

    @Command(
            name = "users remove",
            description = "Deletes an ACL user from all nodes, including those that are currently down.")
    public static final class UsersRemoveCommand extends DeclareCommand {
        @Parameters(paramLabel = "NAME", description = "User name.")
        String name;

        @Override
        void run() {
            declare(Json.object().put("user", name).put("remove", true));
        }
    }

    @Command(name = "settings list", description = "Lists the managed Redis settings.")
    public static final class SettingsListCommand extends DeclareCommand {
        @Override
        void run() {
            list(
                    "settings",
                    "There are no managed settings. Each node uses its own configuration.",
                    setting -> " " + Json.text(setting.path("value")));
        }
    }

    @Command(
            name = "settings set",
            description =
                    "Applies a Redis setting with CONFIG SET on all nodes, including those that join or restart later.")
    public static final class SettingsSetCommand extends DeclareCommand {
        @Parameters(
                index = "0",
                paramLabel = "NAME",
                description = "Setting name, such as maxmemory. Settings that Slotkeeper controls are refused.")
        String name;

        @Parameters(index = "1", paramLabel = "VALUE", description = "Value, as in redis.conf.")
        String value;

        @Option(
                names = "--force",
                fallbackValue = "true",
                description = "Sets maxmemory or maxmemory-policy even if nodes would evict keys or refuse writes.")
        boolean force;

        @Override
        void run() {
            declare(Json.object()
                    .put("setting", name.toLowerCase(Locale.ROOT))
                    .put("value", value)
                    .put("force", force));
        }
    }

    @Command(
            name = "settings reset",
            description = "Stops managing a Redis setting. Each node keeps the value until it restarts with its"
                    + " own configuration.")
    public static final class SettingsResetCommand extends DeclareCommand {
        @Parameters(paramLabel = "NAME", description = "Setting name.")
        String name;

        @Override
        void run() {
            declare(Json.object().put("setting", name.toLowerCase(Locale.ROOT)).put("remove", true));
        }
    }

    @Command(name = "functions list", description = "Lists the managed function libraries.")
    public static final class FunctionsListCommand extends DeclareCommand {
        @Override
        void run() {
            list(
                    "functions",
                    "There are no managed function libraries. Each shard has only the libraries that were loaded on it.",
                    library -> "  " + Json.text(library.path("code")).length() + " characters");
        }
    }

    @Command(
            name = "functions set",
            description =
                    "Loads or replaces a function library on all current and future shards. Requires Redis 7 or later.")
    public static final class FunctionsSetCommand extends DeclareCommand {
        @Parameters(
                paramLabel = "FILE",
                description = "Library code as for FUNCTION LOAD, starting with #!lua name=NAME.")
        Path file;

        @Override
        void run() {
            try {
                String code = SavedText.decode(Files.readAllBytes(file));
                String name = LibraryLoader.byName(List.of(code.getBytes(StandardCharsets.UTF_8))).keySet().stream()
                        .findFirst()
                        .orElse("");
                if (name.isEmpty()) {
                    throw new CommandFailure(
                            ExitCode.USAGE,
                            file + " is not a function library: its first line must be #!lua name=NAME.");
                }
                declare(Json.object().put("function", name).put("code", code));
            } catch (MalformedEncodingException e) {
                throw new CommandFailure(ExitCode.USAGE, file + " cannot be used: " + e.getMessage() + ".", e);
            } catch (IOException e) {
                throw new CommandFailure(ExitCode.USAGE, file + " cannot be read: " + e + ".", e);
            }
        }
    }

    @Command(name = "functions remove", description = "Deletes a function library from all shards.")
    public static final class FunctionsRemoveCommand extends DeclareCommand {
        @Parameters(paramLabel = "NAME", description = "Library name.")
        String name;

        @Override
        void run() {
            declare(Json.object().put("function", name).put("remove", true));
        }
    }
}
