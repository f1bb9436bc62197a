package io.slotkeeper.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.LocalRedisGroup;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import io.slotkeeper.transfer.backup.RestoreTarget;
import io.slotkeeper.transfer.importer.Databases;
import io.slotkeeper.transfer.importer.Import;
import io.slotkeeper.transfer.importer.ImportOptions;
import io.slotkeeper.transfer.importer.ImportPlan;
import io.slotkeeper.transfer.importer.SourceAddress;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An import says which server it waits for, and continues when that server responds again. */
class ImportStallIT {
    private static final Duration SOON = Duration.ofSeconds(30);

    private final NodeAccess access = new NodeAccess(RedisAccess.none(), Optional.empty(), false);
    private final List<String> messages = new CopyOnWriteArrayList<>();
    private final Future<?> reports = access.waits().reportEvery(Duration.ofMillis(100), messages::add);
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private LocalRedisGroup servers;
    private RedisServer source;
    private RedisServer target;
    private FakeGroups coordinator;
    private Import running;

    @BeforeEach
    void prepare(@TempDir Path directory) throws IOException {
        servers = LocalRedisGroup.start(RedisBinary.find(), 2, ImportStallIT::standalone);
        source = servers.server(0);
        target = servers.server(1);
        run(source, "SET", "a", "1");
        coordinator = new FakeGroups();
        coordinator.publish("new", "active", target);
        running = new Import(
                new ImportOptions(
                        SourceAddress.parse(source.address().toString()),
                        access,
                        Databases.forGroup(List.of()),
                        Optional.empty(),
                        new ImportOptions.Managed(false, false),
                        directory,
                        messages::add),
                new RestoreTarget(coordinator.select("new"), access));
    }

    private static RedisServerOptions standalone(RedisServerOptions options) {
        return options.withRedisDefaults().withLine("cluster-enabled no").withLine("repl-diskless-sync-delay 0");
    }

    @AfterEach
    void stop() throws InterruptedException {
        reports.cancel(false);
        thread.shutdownNow();
        servers.close();
        coordinator.close();
        assertThat(thread.awaitTermination(SOON.toSeconds(), TimeUnit.SECONDS)).isTrue();
    }

    private static void run(RedisServer server, String... words) {
        try (RedisProbe probe = new RedisProbe(server.address())) {
            probe.command(words);
        }
    }

    private Future<Import.Result> start() {
        return thread.submit(() -> running.run(new ImportPlan(false, false, false, false)));
    }

    private void awaitMessage(String part) {
        await().atMost(SOON).untilAsserted(() -> assertThat(messages).anyMatch(text -> text.contains(part)));
    }

    private void stall(RedisServer server) {
        server.sigstop();
        messages.clear();
        awaitMessage("Waiting for " + server.address() + " to respond");
        server.sigcont();
    }

    @Test
    void aFrozenSourceOrTargetIsNamed() throws Exception {
        Future<Import.Result> result = start();
        awaitMessage("copy is complete");

        stall(source);
        stall(target);

        running.cutOver();
        assertThat(result.get(SOON.toSeconds(), TimeUnit.SECONDS).present()).isEqualTo(1);
    }

    @Test
    void aSourceThatSendsOnlyKeepalivesIsNamed() throws Exception {
        run(source, "CONFIG", "SET", "repl-diskless-sync", "yes");
        run(source, "CONFIG", "SET", "repl-diskless-sync-delay", "1000");
        Future<Import.Result> result = start();

        awaitMessage("Waiting for " + source.address() + " to start a full sync (2 s");

        run(source, "CONFIG", "SET", "repl-diskless-sync-delay", "0");
        running.cutOver();
        assertThat(result.get(SOON.toSeconds(), TimeUnit.SECONDS).present()).isEqualTo(1);
    }

    @Test
    void aTlsHandshakeThatStallsIsNamed() throws Exception {
        NodeAccess tls = new NodeAccess(RedisAccess.none(), Optional.of(SSLContext.getDefault()), true, access.waits());
        source.sigstop();
        Future<NodeLink> link = thread.submit(() -> NodeLink.open(new ShardNode("", "127.0.0.1", source.port()), tls));

        awaitMessage("Waiting for " + source.address() + " to complete the TLS handshake");

        assertThat(link).isNotDone();
    }

    @Test
    void aTimeoutNamesTheServer() throws IOException {
        try (NodeLink link = NodeLink.open(new ShardNode("", "127.0.0.1", source.port()), access)) {
            link.setReadTimeout(100);

            assertThatThrownBy(() -> link.ask("BLPOP", "missing", "0"))
                    .hasMessage("timed out waiting for " + source.address() + " to respond");
        }
    }
}
