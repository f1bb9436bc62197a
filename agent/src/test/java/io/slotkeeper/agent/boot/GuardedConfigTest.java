package io.slotkeeper.agent.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.NodeConfig;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GuardedConfigTest {
    private static final Map<String, String> ORIGINALS = NodeConfig.DEFAULTS.settings();
    private static final String MARKER = GuardedConfig.MARKER + "\n";

    private String included = "";

    private GuardedConfig group(String text) {
        return new GuardedConfig(new ConfigText(text, pattern -> included), true);
    }

    private GuardedConfig cluster(String text) {
        return new GuardedConfig(new ConfigText(text, pattern -> included), false);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "port 7000\r\nrequirepass \"a b\"\r\n\r\n# comment\r\n",
                "repl-diskless-sync yes\nrepl-diskless-sync-delay 0\nmin-slaves-to-write 2\n",
                "repl-diskless-sync no\nrepl-diskless-sync-max-replicas 1\nmin-replicas-max-lag 0\nslave-read-only no\n",
                "cluster-replica-no-failover no\nREPLICAOF  db1  6379\n"
            })
    void theGuardIsAppendedOnceAndAReleaseRestoresTheText(String text) {
        for (GuardedConfig plain : new GuardedConfig[] {group(text), cluster(text)}) {
            GuardedConfig guarded = new GuardedConfig(plain.config().withText(plain.withGuard()), plain.standalone());

            assertThat(plain.hasGuard()).isFalse();
            assertThat(guarded.hasGuard()).isTrue();
            assertThat(guarded.config().text()).startsWith(text).isEqualTo(guarded.withGuard());
            assertThat(guarded.withoutGuard(ORIGINALS).config().text()).isEqualTo(text);
        }
    }

    @Test
    void onlyTheServerOfAGroupIsParked() {
        assertThat(group("replicaof db1 6379").withGuard()).endsWith("\nreplicaof 127.0.0.1 0\n");
        assertThat(cluster("").withGuard()).doesNotContain("replicaof").contains("cluster-replica-no-failover yes");
    }

    @ParameterizedTest
    @CsvSource({"1, 255, 254", "0, 254, 255", "253, 255, 253"})
    void theFenceFollowsAnEditOfTheUsersValue(String own, String outdated, String expected) {
        String text = "min-replicas-to-write " + own + "\n" + MARKER + "min-replicas-to-write " + outdated + "\n";

        assertThat(group(group(text).withGuard()).config().value("min-replicas-to-write"))
                .contains(expected);
    }

    @Test
    void includedFilesCount() {
        included = "min-replicas-to-write 1\nreplicaof db1 6379\n";

        assertThat(group("include more.conf\n").requiredReplicas()).isEqualTo(1);
        assertThat(group(group("").withGuard() + "include more.conf\n").hasGuard())
                .isFalse();
        assertThat(group("include more.conf\n").withRole(Optional.empty())).endsWith("replicaof no one\n");
    }

    @Test
    void aReleaseUndoesWhatConfigRewriteHasSaved() {
        String rewritten =
                "cluster-replica-no-failover yes\nrepl-diskless-sync-delay 999999997\nmin-replicas-to-write 254\n";
        Map<String, String> originals = NodeConfig.DEFAULTS.settings();
        originals.put("repl-diskless-sync-delay", "2");

        assertThat(cluster(cluster(rewritten).withGuard())
                        .withoutGuard(originals)
                        .config()
                        .text())
                .isEqualTo("min-replicas-to-write 1\nrepl-diskless-sync-delay 2\n");
    }

    @Test
    void anOutdatedRoleIsReplaced() {
        GuardedConfig config = group("slaveof db1 6379\nport 6379\n");

        assertThat(config.withRole(Optional.of("db1 6379")))
                .isEqualTo(config.config().text());
        assertThat(config.withRole(Optional.of("db2 6379"))).isEqualTo("port 6379\nreplicaof db2 6379\n");
        assertThat(config.withRole(Optional.empty())).isEqualTo("port 6379\n");
    }

    @ParameterizedTest
    @CsvSource({"0, 2, false", "255, 999999999, false", "1, 2, true", "0, 0, true"})
    void aValueThatTheFileDoesNotExplainComesFromTheCommandLine(String replicas, String delay, boolean overridden) {
        Map<String, String> boot = Map.of("min-replicas-to-write", replicas, "repl-diskless-sync-delay", delay);

        assertThat(cluster("repl-diskless-sync-delay 2\n").isOverriddenIn(boot)).isEqualTo(overridden);
    }
}
