package io.slotkeeper.cli.setup;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.admin.ProblemException;
import io.slotkeeper.cli.setup.inventory.Inventory;
import io.slotkeeper.cli.setup.inventory.InventoryNode;
import io.slotkeeper.cli.setup.inventory.SetupDirectory;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.procedures.sentinel.GroupOutput;
import io.slotkeeper.procedures.sentinel.GroupRelease;
import io.slotkeeper.procedures.sentinel.SentinelLogins;
import io.slotkeeper.procedures.sentinel.SentinelTakeover;
import io.slotkeeper.transfer.node.NodeAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * Adopts or releases the groups of an inventory. A group that fails does not stop the others. Methods block.
 *
 * @param only the one group to act on, if not all
 * @param tls the context for the groups that use TLS
 */
public record InventoryGroups(
        SetupDirectory directory, Optional<String> only, Optional<SSLContext> tls, GroupOutput output, boolean dryRun) {
    /** Hosts that were just installed need this long to start. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration POLL = Duration.ofMillis(500);

    /** Returns whether the inventory has a cluster instead of groups. */
    public boolean isCluster() {
        return directory.inventory().nodes().get(0).group().isEmpty();
    }

    /** Waits until the coordinators know all nodes. After the timeout, the checks of the adoption name what is missing. */
    public void awaitAgents() {
        List<String> names = directory.inventory().nodes().stream()
                .filter(this::isSelected)
                .map(InventoryNode::name)
                .toList();
        CoordinatorClient client = directory.client();
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (!isUp(client, names) && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    private static boolean isUp(CoordinatorClient client, List<String> names) {
        try {
            JsonNode status = Json.parse(client.get("/v1/status"));
            return status.hasNonNull("leader")
                    && Json.elements(status.path("nodes"))
                            .filter(node -> node.hasNonNull("shard")
                                    || Json.text(status.path("mode")).equals("cluster"))
                            .map(node -> Json.text(node.path("agent")))
                            .toList()
                            .containsAll(names);
        } catch (ProblemException e) {
            return !e.code().equals("NOT_READY");
        } catch (CommandFailure unreachable) {
            return false;
        }
    }

    public void adopt() {
        forEach((node, sentinels) -> new SentinelTakeover(directory.client(), logins(node, sentinels), output)
                .run(node.group(), sentinels.map(Inventory.Sentinels::addresses).orElse(List.of()), dryRun));
    }

    /** A group that has no Sentinels stays managed, because it would lose its failover. */
    public void release() {
        forEach((node, sentinels) -> {
            Inventory.Sentinels set = sentinels.orElseThrow(() -> new CommandFailure(
                    ExitCode.FAILED,
                    "It has no Sentinels in the inventory. To leave it without failover, release it without --all."));
            OptionalInt quorum = Stream.ofNullable(set.settings().get("quorum"))
                    .mapToInt(Integer::parseInt)
                    .findFirst();
            new GroupRelease(directory.client(), output, dryRun)
                    .run(node.group(), quorum, set.settings(), set.addresses(), logins(node, sentinels));
        });
    }

    private boolean isSelected(InventoryNode node) {
        return only.isEmpty() || only.equals(node.group());
    }

    private void forEach(BiConsumer<InventoryNode, Optional<Inventory.Sentinels>> action) {
        Inventory inventory = directory.inventory();
        Map<String, InventoryNode> groups = new LinkedHashMap<>();
        inventory.nodes().stream()
                .filter(this::isSelected)
                .forEach(node -> groups.putIfAbsent(node.group().orElseThrow(), node));
        if (groups.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "The inventory has no group " + only.orElseThrow() + ".");
        }
        List<String> failed = new ArrayList<>();
        groups.forEach((name, node) -> {
            try {
                action.accept(node, Optional.ofNullable(inventory.sentinels().get(name)));
            } catch (CommandFailure e) {
                output.terminal().message("Group " + name + ": " + e.getMessage());
                failed.add(name);
            }
        });
        if (!failed.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    failed.size() + " of " + groups.size() + " groups have failed: " + String.join(", ", failed)
                            + ". Correct the cause, and repeat this command.");
        }
    }

    private SentinelLogins logins(InventoryNode node, Optional<Inventory.Sentinels> sentinels) {
        if (node.access().tls() && tls.isEmpty() && sentinels.isPresent()) {
            throw new CommandFailure(ExitCode.USAGE, "It uses TLS. Add --redis-tls and --redis-ca-file.");
        }
        Optional<SSLContext> context = tls.filter(given -> node.access().tls());
        return new SentinelLogins(
                new NodeAccess(
                        login(
                                sentinels.flatMap(Inventory.Sentinels::user),
                                sentinels.flatMap(Inventory.Sentinels::passwordFile)),
                        context,
                        false),
                new NodeAccess(login(node.access().user(), node.access().passwordFile()), context, false));
    }

    private RedisAccess login(Optional<String> user, Optional<String> passwordFile) {
        return new RedisAccess(user, passwordFile.map(directory.secrets()::read), Optional.empty());
    }
}
