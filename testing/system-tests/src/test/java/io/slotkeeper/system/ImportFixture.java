package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/**
 * Base class for import tests. Provides a standalone source server, and an empty cluster with the same server binary.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ImportFixture {
    private final String name;
    private final Predicate<RedisBinary> kind;
    Path temporary;
    SystemCluster cluster;
    RedisServer server;
    Jedis source;
    Jedis target;

    ImportFixture(String name, Predicate<RedisBinary> kind) {
        this.name = name;
        this.kind = kind;
    }

    @BeforeAll
    void startCluster() {
        RedisBinary binary = RedisBinary.find(kind)
                .orElseGet(() ->
                        Assumptions.abort("needs " + name + ": name it in " + RedisBinary.EXTRA_SERVERS_VARIABLE));
        cluster = SystemCluster.start(SystemOptions.of(name, 1, 0).inOneJvm().withBinary(binary));
    }

    @BeforeEach
    void startSource(@TempDir Path directory) {
        temporary = directory;
        RedisServerOptions options = RedisServerOptions.in(directory.resolve("source"), FreePorts.reserve())
                .withSyncGuard(false)
                .withLine("cluster-enabled no")
                .withLine("repl-diskless-sync-delay 0");
        server = new RedisServer(cluster.server("a1").binary(), options).start().awaitAnswering(SystemCluster.SOON);
        source = new Jedis(server.address());
        target = cluster.jedis(cluster.server("a1").address());
        target.flushAll();
    }

    @AfterEach
    void stopSource() {
        source.close();
        target.close();
        server.close();
        FreePorts.release(server.port());
    }

    @AfterAll
    void stopCluster() {
        if (cluster != null) {
            cluster.close();
        }
    }

    void atSource(String... commands) {
        try (RedisProbe probe = new RedisProbe(server.address())) {
            List.of(commands).forEach(command -> probe.command(command.split(" ", -1)));
        }
    }

    void saveSource() {
        try (RedisProbe probe = new RedisProbe(server.address())) {
            probe.save();
        }
    }

    void importWhile(Runnable changes) {
        List<String> arguments = cluster.command("import", "redis://" + server.address());
        try (JavaProcess importing = JavaProcess.slotkeeper(temporary.resolve("import.log"), List.of(), arguments)) {
            importing.awaitOutput(ImportIT.INITIAL_COPY_DONE, SystemCluster.SOON);
            changes.run();
            importing.pressEnter();
            assertThat(importing.awaitExit(SystemCluster.SOON))
                    .as(importing.output())
                    .isZero();
        }
    }

    void importSaveAndRestore() {
        String backup = temporary.resolve("backup").toString();
        importWhile(() -> {});
        succeed("backup", "--to", backup);
        target.flushAll();
        source.functionList().forEach(library -> target.functionDelete(library.getLibraryName()));
        succeed("restore", backup);
    }

    void succeed(String... arguments) {
        CommandResult result = cluster.cli(arguments);
        assertThat(result.code()).as("%s", result).isZero();
    }
}
