package io.slotkeeper.transfer.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.LongScript;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a source that replies {@code BUSY} to every command during a long script. That reply carries no information
 * about the data.
 */
class SourceReaderIT {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final Duration BUSY = Duration.ofMillis(300);
    private static final NodeAccess OPEN = new NodeAccess(RedisAccess.none(), Optional.empty(), false);

    private RedisServer server;
    private RedisProbe source;
    private LongScript script;
    private SourceReader reader;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException, InterruptedException {
        RedisServerOptions options =
                RedisServerOptions.in(directory, FreePorts.reserve()).withLine("cluster-enabled no");
        server = new RedisServer(RedisBinary.find(), options).start().awaitAnswering(SOON);
        source = new RedisProbe(server.address());
        source.command("SET", "kept", "v");
        SourceNode node = new SourceNode(new ShardNode("", "127.0.0.1", server.port()), SlotSet.all(), false);
        ImportOptions importing = new ImportOptions(
                SourceAddress.parse(server.address().toString()),
                OPEN,
                Databases.parse(List.of()),
                Optional.empty(),
                new ImportOptions.Managed(false, false),
                directory,
                message -> {});
        reader = SourceServers.continuing(List.of(), List.of(node), importing).reader(node);
        reader.ask("PING");
        script = new LongScript(server.address());
    }

    @AfterEach
    void tearDown() {
        reader.close();
        script.close();
        source.close();
        server.close();
        FreePorts.release(server.port());
    }

    @Test
    void aDeletedKeyIsNotMistakenForPresent() throws Exception {
        List<SourceKey> keys = List.of(key("kept"), key("deleted"));

        assertThat(afterTheScript(() -> reader.absent(keys))).containsExactly(key("deleted"));
    }

    @Test
    void aQueryIsRetried() throws Exception {
        assertThat(afterTheScript(() -> reader.ask("DBSIZE")).integer()).isOne();
    }

    /** Otherwise the import would consider itself up to date. */
    @Test
    void aSingleAttemptReturnsNoReply() {
        assertThat(reader.askOnce("INFO", "replication")).isEmpty();
    }

    private <T> T afterTheScript(Callable<T> query) throws Exception {
        FutureTask<T> result = new FutureTask<>(query);
        new Thread(result).start();
        assertThatThrownBy(() -> result.get(BUSY.toMillis(), TimeUnit.MILLISECONDS))
                .isInstanceOf(TimeoutException.class);
        script.close();
        return result.get(SOON.toSeconds(), TimeUnit.SECONDS);
    }

    private static SourceKey key(String name) {
        return new SourceKey(0, name.getBytes(StandardCharsets.US_ASCII));
    }
}
