package io.slotkeeper.cli.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.bus.access.ClusterFiles;
import io.slotkeeper.bus.access.ClusterRole;
import io.slotkeeper.cli.Cli;
import io.slotkeeper.cli.CommandRun;
import io.slotkeeper.cli.certs.CertificateAuthority;
import io.slotkeeper.cli.process.DefaultLauncher;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigurationTest {
    @TempDir
    Path directory;

    @Test
    void theDefaultAppliesWithoutOtherSources() {
        assertThat(coordinator(Map.of()).err()).contains("httpPort=8080");
    }

    @Test
    void fileWinsOverDefault() throws IOException {
        assertThat(coordinator(Map.of(), "--config", file("http-port: 9001")).err())
                .contains("httpPort=9001");
    }

    @Test
    void environmentWinsOverFile() throws IOException {
        assertThat(coordinator(Map.of("SLOTKEEPER_HTTP_PORT", "9002"), "--config", file("http-port: 9001"))
                        .err())
                .contains("httpPort=9002");
    }

    @Test
    void flagWinsOverEnvironment() throws IOException {
        assertThat(coordinator(
                                Map.of("SLOTKEEPER_HTTP_PORT", "9002"),
                                "--config",
                                file("http-port: 9001"),
                                "--http-port",
                                "9003")
                        .err())
                .contains("httpPort=9003");
    }

    /**
     * Without a fallback value, picocli sets a boolean flag to the opposite of its default, and the environment may
     * have set that default.
     */
    @Test
    void everyBooleanFlagMeansTrueWhateverTheEnvironment() {
        assertThat(new Cli(Map.of(), new DefaultLauncher())
                        .commandLine().getSubcommands().values().stream()
                                .flatMap(command -> command.getCommandSpec().options().stream())
                                .filter(option -> ConfiguredDefaults.isSetting(option)
                                        && option.arity().max() == 0))
                .isNotEmpty()
                .allSatisfy(option -> assertThat(option.fallbackValue())
                        .as(option.longestName())
                        .isEqualTo("true"));
    }

    @Test
    void fileMayBeNamedByTheEnvironmentAndHoldRequiredSettingsAndLists() throws IOException {
        CommandRun run = CommandRun.of(
                Map.of("SLOTKEEPER_CONFIG", file("name: a7\nseeds:\n  - h1:5701\n  - h2:5701\n")), "agent");
        assertThat(run.err()).contains("name=a7", "seeds=[h1:5701, h2:5701]");
    }

    @Test
    void aFileIsCheckedWithoutStartingAnything() throws IOException {
        CommandRun right = CommandRun.of("config", "check", file("data-dir: /nowhere/c1\nhttp-port: 9001\n"));
        assertThat(right.code()).as(right.toString()).isZero();
        assertThat(right.out()).contains("`slotkeeper coordinator` can start");
        assertThat(CommandRun.of("config", "check", file("name: a1\nzone: a\n")).out())
                .contains("`slotkeeper agent` can start");
        assertThat(CommandRun.of("config", "check", file("name: a1\nredis: nohost\n"))
                        .code())
                .isEqualTo(2);
        assertThat(CommandRun.of("config", "check", "--for", "agent", file("zone: a"))
                        .err())
                .contains("--name");
        CommandRun wrong = CommandRun.of("config", "check", file("data-dir: x\nhttp-port: abc\n"));
        assertThat(wrong.code()).isEqualTo(2);
        assertThat(wrong.err()).contains("'abc' is not a port", ":2, key \"http-port\"");
        assertThat(CommandRun.of("config", "check", file("data-dir: x\nhtp-port: 1\n"))
                        .err())
                .contains("Did you mean \"http-port\"?");
    }

    @Test
    void everySettingIsShownWithItsOrigin() throws IOException {
        String file = file("data-dir: /data\nhttp-port: 9001\n");
        String shown = CommandRun.of(
                        Map.of("SLOTKEEPER_CONFIG", file, "SLOTKEEPER_RAFT_PORT", "9002"), "config", "show")
                .out()
                .replaceAll(" +", " ");
        assertThat(shown)
                .contains(
                        "http-port 9001 ",
                        "raft-port 9002 environment variable SLOTKEEPER_RAFT_PORT",
                        "cluster-port 5701 default");
        assertThat(CommandRun.of("config", "show", "-o", "json", file).out())
                .contains("{\"setting\":\"id\",\"value\":\"c1\",\"from\":\"default\"}");
    }

    @Test
    void aCoordinatorIsRestoredFromABackupOnly() throws IOException {
        String data = directory.resolve("c1").toString();
        assertThat(CommandRun.of("coordinator", "restore", file("{}"), "--data-dir", data)
                        .err())
                .contains("is not a coordinator backup");
        assertThat(CommandRun.of("coordinator", "backup", "--data-dir", data).err())
                .contains("Unknown option");
        assertThat(CommandRun.of("coordinator", "rest", "--data-dir", data).err())
                .contains("'rest' is not a valid argument");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    'htp-port: 1'             | :1: "htp-port" is not a setting of `slotkeeper coordinator`. Did you mean "http-port"?
                    'zzzzzzzz: 1'             | backup-max-age, bridge-port, cluster-ca-file
                    'http-port: abc'          | '''abc'' is not a port: use 1 to 65535 (from'
                    'http-port: 70000'        | '''70000'' is not a port'
                    'http-port: [1, {a: b}]'  | must be a string, number, boolean or list of those
                    'http-port: {a: b}'       | not a mapping
                    'http-port:'              | has no value
                    'shards: 0'               | '''0'' is not a number of shards: use 1 to 500'
                    'replicas: -1'            | use 0 to 5
                    'failover-min-interval: 5'| '''5'' is not a duration: use a whole number with ms, s, m or h'
                    'failover-min-interval: 2h'| '''2h'' is too long: use 0 to 1h'
                    'seeds: nohost'           | '''nohost'' is not an address: use HOST:PORT'
                    'seeds: a/b:1'            | '''a/b:1'' is not an address: use HOST:PORT'
                    'peers: c2=h:1'           | does not include this coordinator (--id c1)
                    '- a'                     | expected one "name: value" per line
                    '"unclosed'               | invalid YAML
                    """)
    void refusesInvalidFiles(String content, String expected) throws IOException {
        CommandRun run = coordinator(Map.of(), "--config", file(content));
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    seeds: h1:1 h2:2                  | seeds=[h1:1, h2:2]
                    seeds: h1:1; h2:2                 | seeds=[h1:1, h2:2]
                    seeds: “h1:1, h2:2”               | seeds=[h1:1, h2:2]
                    host: "10.0.0.1 "                 | host=10.0.0.1,
                    host:\u00A010.0.0.1                | host=10.0.0.1,
                    host: “10.0.0.1”                  | host=10.0.0.1,
                    adopt: yes                        | adopt=true
                    adopt: No                         | adopt=false
                    promote-partitioned: on           | promotePartitioned=true
                    promote-partitioned: 'off'        | promotePartitioned=false
                    """, quoteCharacter = '~')
    void acceptsCommonValueFormats(String content, String expected) throws IOException {
        CommandRun run = coordinator(Map.of(), "--insecure", "--config", file(content));
        assertThat(run.err()).contains(expected);
    }

    @Test
    void acceptsFilesWithAByteOrderMark() throws IOException {
        byte[] settings = "\uFEFFhttp-port: 9001\r\n".getBytes(StandardCharsets.UTF_8);
        Path file = Files.write(directory.resolve("marked.yaml"), settings);
        assertThat(coordinator(Map.of(), "--config", file.toString()).err()).contains("httpPort=9001");
    }

    @Test
    void explainsAPasswordFileInAnotherEncoding() throws IOException {
        Path secret = Files.write(directory.resolve("latin"), "h\u00FCnter".getBytes(StandardCharsets.ISO_8859_1));
        assertRefused("it is not valid UTF-8 text; save it as UTF-8 text", "--redis-password-file", secret.toString());
    }

    @ParameterizedTest
    @CsvSource({"0,0", "1h,3600000", "250ms,250", "60m,3600000"})
    void theIntervalBetweenFailoversIsZeroToAnHour(String given, String expected) throws IOException {
        assertThat(coordinator(Map.of(), "--failover-min-interval", given).err())
                .contains("minIntervalMillis=" + expected + ",");
    }

    @Test
    void namesFileAndLineOfAWrongValue() throws IOException {
        CommandRun run = coordinator(Map.of(), "--config", file("shards: 3\nhttp-port: abc\n"));
        assertThat(run.err()).contains("settings.yaml:2, key \"http-port\"");
    }

    @Test
    void namesTheVariableOfAWrongValue() {
        CommandRun run = coordinator(Map.of("SLOTKEEPER_RAFT_PORT", "x"));
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("'x' is not a port", "(from environment variable SLOTKEEPER_RAFT_PORT)");
    }

    @Test
    void refusesAKeyGivenTwice() throws IOException {
        CommandRun run = coordinator(Map.of(), "--config", file("shards: 3\nhttp-port: 1\nshards: 4\n"));
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("settings.yaml:3: setting \"shards\" is already set in line 1");
    }

    @Test
    void refusesASecondDocument() throws IOException {
        CommandRun run = coordinator(Map.of(), "--config", file("shards: 3\n---\nreplicas: 1\n"));
        assertThat(run.err()).contains("a second YAML document");
    }

    @Test
    void refusesAMissingFile() {
        CommandRun run =
                coordinator(Map.of(), "--config", directory.resolve("none.yaml").toString());
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("none.yaml does not exist");
    }

    @Test
    void anEmptyFileChangesNothing() throws IOException {
        assertThat(coordinator(Map.of(), "--config", file("# nothing\n")).err()).contains("httpPort=8080");
    }

    @Test
    void neverShowsThePassword() throws IOException {
        Path secret = Files.writeString(directory.resolve("password"), "hunter2\n");
        CommandRun run =
                CommandRun.of("agent", "--name", "a1", "--insecure", "--redis-password-file", secret.toString());
        assertThat(run.err()).contains("***").doesNotContain("hunter2");
    }

    @Test
    void thereIsNoFlagForThePassword() {
        CommandRun run = CommandRun.of("agent", "--name", "a1", "--redis-password", "hunter2");
        assertThat(run.code()).isEqualTo(2);
    }

    @Test
    void refusesAnEmptyOrMissingPasswordFile() throws IOException {
        Path empty = Files.createFile(directory.resolve("empty"));
        assertThat(CommandRun.of("agent", "--name", "a1", "--redis-password-file", empty.toString())
                        .err())
                .contains("must contain only the password, on one line");
        CommandRun missing = CommandRun.of("agent", "--name", "a1", "--redis-password-file", "/nowhere/password");
        assertThat(missing.code()).isEqualTo(2);
        assertThat(missing.err()).contains("/nowhere/password cannot be read");
    }

    @Test
    void tlsFilesMustBeConsistent() throws IOException {
        ClusterFiles files = CertificateAuthority.open(directory).issue("a1", ClusterRole.AGENT, List.of(), 1);
        String certificate = files.certificate().toString();
        String key = files.key().toString();
        assertRefused("need --redis-tls", "--redis-ca-file", certificate);
        assertRefused("--redis-tls needs --redis-ca-file", "--redis-tls");
        assertRefused("/nowhere/ca cannot be read", "--redis-tls", "--redis-ca-file", "/nowhere/ca");
        assertRefused("contains no certificate", "--redis-tls", "--redis-ca-file", key);
        String[] flags = {"--redis-tls", "--redis-ca-file", certificate, "--redis-cert-file", certificate};
        assertRefused("must be used together", flags);
        for (String wrong : List.of(certificate, pem("ENCRYPTED PRIVATE KEY"))) {
            assertRefused("contains no unencrypted private key", with(flags, "--redis-key-file", wrong));
        }
        assertRefused(
                "is not the key of the certificate",
                with(flags, "--redis-key-file", directory.resolve("ca.key").toString()));
        assertThat(agent(with(flags, "--redis-key-file", key, "--insecure")).err())
                .contains("caFile=" + certificate);
    }

    private String pem(String kind) throws IOException {
        Path file = directory.resolve(kind.replace(' ', '-') + ".pem");
        return Files.writeString(file, "-----BEGIN " + kind + "-----\n").toString();
    }

    private static void assertRefused(String reason, String... flags) {
        assertThat(agent(flags).code()).isEqualTo(2);
        assertThat(agent(flags).err()).contains(reason);
    }

    private static CommandRun agent(String... flags) {
        return CommandRun.of(with(new String[] {"agent", "--name", "a1"}, flags));
    }

    private static String[] with(String[] words, String... more) {
        return Stream.concat(Arrays.stream(words), Arrays.stream(more)).toArray(String[]::new);
    }

    private CommandRun coordinator(Map<String, String> environment, String... more) {
        String[] args = new String[more.length + 3];
        args[0] = "coordinator";
        args[1] = "--data-dir";
        args[2] = directory.toString();
        System.arraycopy(more, 0, args, 3, more.length);
        return CommandRun.of(environment, args);
    }

    private String file(String content) throws IOException {
        return Files.writeString(directory.resolve("settings.yaml"), content).toString();
    }
}
