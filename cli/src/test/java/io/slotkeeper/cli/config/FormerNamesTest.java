package io.slotkeeper.cli.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.cli.Cli;
import io.slotkeeper.cli.CommandRun;
import io.slotkeeper.cli.process.DefaultLauncher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The launcher of {@link CommandRun} starts nothing, and prints the parsed settings to standard error. */
class FormerNamesTest {
    @TempDir
    Path directory;

    @Test
    void everyFormerNameMapsToAnExistingNameAndIsNotListed() {
        CommandLine root = new Cli(Map.of(), new DefaultLauncher()).commandLine();
        Set<String> names = new HashSet<>(root.getSubcommands().keySet());
        StringBuilder help = new StringBuilder(root.getUsageMessage());
        for (CommandLine command : root.getSubcommands().values()) {
            names.addAll(command.getCommandSpec().optionsMap().keySet());
            help.append(command.getUsageMessage());
        }

        assertThat(names)
                .containsAll(FormerNames.CURRENT_NAMES.values())
                .doesNotContainAnyElementsOf(FormerNames.CURRENT_NAMES.keySet());
        assertThat(help).doesNotContain(FormerNames.CURRENT_NAMES.keySet());
    }

    @Test
    void aFormerFlagWorksOnTheCommandLine() throws IOException {
        String expected = coordinator(Map.of(), "--allow-rollback");

        assertThat(expected).contains("cannot start").isNotEqualTo(coordinator(Map.of()));
        assertThat(coordinator(Map.of(), "--keep-way-back")).isEqualTo(expected);
        assertThat(coordinator(Map.of(), "--keep-way-back=true")).isEqualTo(expected);
        assertThat(coordinator(Map.of(), "@" + file("--keep-way-back"))).isEqualTo(expected);
        assertThat(agent(Map.of(), "--endorsement-port", "5712", "--import-port=5713"))
                .contains("=5712", "=5713")
                .isEqualTo(agent(Map.of(), "--peer-lease-port", "5712", "--migration-port=5713"));
    }

    @Test
    void aFormerCommandNameWorks() {
        CommandRun run = CommandRun.of("rehearse", "--help");

        assertThat(run.code()).isZero();
        assertThat(run.out()).contains("slotkeeper build-cds");
    }

    @Test
    void aFormerNameWorksInTheFileAndInTheEnvironment() throws IOException {
        String expected = coordinator(Map.of(), "--allow-rollback");

        assertThat(coordinator(Map.of(), "--config", file("keep-way-back: yes")))
                .isEqualTo(expected);
        assertThat(coordinator(Map.of("SLOTKEEPER_KEEP_WAY_BACK", "yes"))).isEqualTo(expected);
    }

    @Test
    void theFlagWinsOverTheEnvironmentAndTheEnvironmentOverTheFileUnderEitherName() throws IOException {
        Map<String, String> former = Map.of("SLOTKEEPER_IMPORT_PORT", "9002");
        Map<String, String> current = Map.of("SLOTKEEPER_MIGRATION_PORT", "9002");

        assertThat(agent(former, "--config", file("migration-port: 9001"))).contains("=9002");
        assertThat(agent(current, "--config", file("import-port: 9001"))).contains("=9002");
        assertThat(agent(former, "--migration-port", "9003")).contains("=9003");
        assertThat(agent(current, "--import-port", "9003")).contains("=9003");
    }

    @Test
    void theCurrentVariableWinsOverTheFormerOne() {
        assertThat(agent(Map.of("SLOTKEEPER_IMPORT_PORT", "9001", "SLOTKEEPER_MIGRATION_PORT", "9002")))
                .contains("=9002");
    }

    @Test
    void aFileWithBothNamesIsRefused() throws IOException {
        assertThat(agent(Map.of(), "--config", file("migration-port: 9001\nimport-port: 9002")))
                .contains(":2: \"import-port\" is the former name of \"migration-port\"");
    }

    @Test
    void anErrorNamesTheKeyOrVariableThatTheUserWrote() throws IOException {
        assertThat(agent(Map.of(), "--config", file("import-port: x"))).contains(":1, key \"import-port\"");
        assertThat(agent(Map.of("SLOTKEEPER_IMPORT_PORT", "x"))).contains("variable SLOTKEEPER_IMPORT_PORT");
        assertThat(agent(Map.of("SLOTKEEPER_IMPORT_PORT", "9001"), "--import-port=x"))
                .contains("'x' is not a port")
                .doesNotContain("SLOTKEEPER_IMPORT_PORT");
    }

    @Test
    void theConfigCommandsAcceptAFormerKeyAndShowTheCurrentOne() throws IOException {
        String file = file("name: a1\nimport-port: 9001");

        assertThat(CommandRun.of("config", "check", file).out()).contains("`slotkeeper agent` can start");
        assertThat(CommandRun.of("config", "show", "-o", "json", file).out())
                .contains("{\"setting\":\"migration-port\",\"value\":\"9001\"");
    }

    @Test
    void otherCommandsStillRefuseAFormerName() throws IOException {
        assertThat(agent(Map.of(), "--keep-way-back")).contains("Unknown option: '--keep-way-back'");
        assertThat(agent(Map.of(), "--config", file("keep-way-back: yes")))
                .contains("\"keep-way-back\" is not a setting")
                .doesNotContain("import-port");
    }

    @Test
    void valuesAreNotTranslated() {
        assertThat(agent(Map.of(), "--zone", "rehearse")).contains("zone=rehearse");
        assertThat(coordinator(Map.of(), "--", "--keep-way-back")).contains("'--keep-way-back' is not a valid");
    }

    private String coordinator(Map<String, String> environment, String... args) {
        return run(environment, List.of("coordinator", "--data-dir", directory.toString()), args);
    }

    private static String agent(Map<String, String> environment, String... args) {
        return run(environment, List.of("agent", "--name", "a1"), args);
    }

    private static String run(Map<String, String> environment, List<String> command, String... args) {
        List<String> all = new ArrayList<>(command);
        all.addAll(List.of(args));
        return CommandRun.of(environment, all.toArray(String[]::new)).err();
    }

    private String file(String content) throws IOException {
        return Files.writeString(Files.createTempFile(directory, "settings", ".yaml"), content)
                .toString();
    }
}
