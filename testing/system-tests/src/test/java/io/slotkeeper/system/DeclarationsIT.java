package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisAccessControlException;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Checks that managed ACL users, settings and functions stay the same on every node through restarts and manual
 * changes.
 */
@OnSharedCluster
class DeclarationsIT {
    @TempDir
    Path temporary;

    private static CommandRun run(SystemCluster cluster, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--coordinator=http://127.0.0.1:" + cluster.httpPort());
        return CommandRun.of(all.toArray(String[]::new));
    }

    /** A change must be in effect when its command ends, unless the command names nodes that did not respond. */
    private static void assertInEffect(CommandRun change, BooleanSupplier inEffect) {
        assertThat(change.code()).as(change.err()).isZero();
        if (change.out().contains("Pending:")) {
            Await.until(SystemCluster.SOON, change::out, inEffect::getAsBoolean);
        } else {
            assertThat(inEffect.getAsBoolean()).as(change.out()).isTrue();
        }
    }

    private static boolean logsIn(SystemCluster cluster, String agent, String password) {
        try (Jedis redis = new Jedis(
                cluster.server(agent).address(),
                cluster.login().jedisConfig().user("app").password(password).build())) {
            return redis.ping().equals("PONG");
        } catch (JedisAccessControlException | JedisConnectionException e) {
            return false;
        }
    }

    private static String setting(SystemCluster cluster, String agent) {
        try (RedisProbe probe = cluster.probe(agent)) {
            return probe.config("maxclients");
        }
    }

    private static boolean hasFunction(SystemCluster cluster, String agent) {
        try (RedisProbe probe = cluster.probe(agent)) {
            return Long.valueOf(42).equals(probe.command("FCALL_RO", "declared_answer", "0"));
        } catch (JedisException e) {
            return false;
        }
    }

    private void assertFunctionsOnEveryShard(SystemCluster cluster, String primary) throws IOException {
        Path library = Files.writeString(
                temporary.resolve("library.lua"),
                "#!lua name=declared\nredis.register_function{function_name='declared_answer', callback=function() return 42"
                        + " end, flags={'no-writes'}}\n");
        CommandRun set = run(cluster, "functions", "set", library.toString());
        assertThat(set.out()).as(set.err()).contains("is applied on 6 nodes");
        assertThat(cluster.shards())
                .allSatisfy(shard -> assertThat(hasFunction(cluster, cluster.primary(shard)))
                        .as(shard)
                        .isTrue());
        try (RedisProbe probe = cluster.probe(primary)) {
            probe.command("FUNCTION", "DELETE", "declared");
        }
        Await.until(SystemCluster.SOON, () -> "the library again", () -> hasFunction(cluster, primary));
        assertThat(run(cluster, "functions", "list").out()).contains("declared");
        assertInEffect(run(cluster, "functions", "remove", "declared"), () -> !hasFunction(cluster, primary));
    }

    private void assertAclImportIsAtomic(SystemCluster cluster, String agent) throws IOException {
        String users = "\uFEFFuser slotkeeper off\r\nuser app on >three ~* alldbs +@all\r\n";
        Path file = Files.writeString(temporary.resolve("users.acl"), users + "user typo on +gte\r\n");
        CommandRun refused = run(cluster, "users", "import", file.toString());
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.err()).contains("line 3", "+gte");

        Files.writeString(file, users);
        assertThat(run(cluster, "users", "import", file.toString(), "--dry-run").out())
                .contains("Would import 1 user: app");
        assertThat(logsIn(cluster, agent, "three")).isFalse();

        CommandRun imported = run(cluster, "users", "import", file.toString());
        assertInEffect(imported, () -> logsIn(cluster, agent, "three") && !logsIn(cluster, agent, "two"));
        assertThat(imported.err()).contains("Skipping user 'slotkeeper'");
    }

    @Test
    void managedUsersAndSettingsSurviveRestartsAndManualChanges(SystemCluster cluster) throws IOException {
        Path first = Files.writeString(temporary.resolve("first"), "one\n");
        Path second = Files.writeString(temporary.resolve("second"), "two\n");
        List<String> agents = new ArrayList<>();
        cluster.shards().forEach(shard -> {
            agents.add(cluster.primary(shard));
            agents.addAll(cluster.replicas(shard));
        });
        // Agents report their support for managed users only once per second.
        Await.until(
                SystemCluster.SOON,
                () -> "`users set` to succeed",
                () -> run(cluster, "users", "set", "app", "--rules=~app:* +@all", "--password-file=" + first)
                                .code()
                        == 0);
        assertThat(run(cluster, "settings", "set", "maxclients", "4000").out()).contains("is applied on 6 nodes");
        assertThat(agents).hasSize(6).allSatisfy(agent -> {
            assertThat(logsIn(cluster, agent, "one")).as(agent).isTrue();
            assertThat(setting(cluster, agent)).as(agent).isEqualTo("4000");
        });

        String killed = cluster.primary("s1");
        String successor = cluster.replicas("s1").get(0);
        cluster.server(killed).kill9();
        Await.until(
                SystemCluster.SOON,
                () -> "the failover",
                () -> cluster.primary("s1").equals(successor));
        assertThat(logsIn(cluster, successor, "one")).as("at the new primary").isTrue();
        cluster.server(killed).start();
        try (RedisProbe probe = cluster.probe(successor)) {
            probe.command("ACL", "DELUSER", "app");
            probe.command("CONFIG", "SET", "maxclients", "3000");
        }
        for (String agent : List.of(killed, successor)) {
            Await.until(
                    SystemCluster.SOON,
                    () -> "user and setting at " + agent,
                    () -> logsIn(cluster, agent, "one")
                            && setting(cluster, agent).equals("4000"));
        }
        cluster.awaitHistory(0, "", "DECISION_NOTED", "CHANGED_BY_HAND");

        assertInEffect(
                run(cluster, "users", "set", "app", "--password-file=" + second, "--overlap=1s"),
                () -> logsIn(cluster, successor, "two") && !logsIn(cluster, successor, "one"));
        assertThat(run(cluster, "users", "list").out())
                .contains("app", "~app:* +@all")
                .doesNotContain("1 passwords")
                .doesNotContain("#");

        if (RedisBinary.find().hasFunctions()) {
            assertFunctionsOnEveryShard(cluster, successor);
        }

        assertAclImportIsAtomic(cluster, successor);
        assertThat(run(cluster, "settings", "set", "maxmemory", "4000").err()).contains("4000 bytes", "--force");

        assertInEffect(run(cluster, "users", "remove", "app"), () -> !logsIn(cluster, successor, "three"));
        run(cluster, "settings", "set", "maxclients", "10000");
        assertThat(run(cluster, "settings", "reset", "maxclients").code()).isZero();
        assertThat(run(cluster, "settings", "list").out()).contains("There are no managed settings");
    }
}
