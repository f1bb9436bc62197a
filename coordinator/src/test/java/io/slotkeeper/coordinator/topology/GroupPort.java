package io.slotkeeper.coordinator.topology;

import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.coordinator.api.FakeServers;
import io.slotkeeper.coordinator.api.RunningApi;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.raftlog.Election;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.NodeRecord.DownNodesChanged;
import io.slotkeeper.core.raftlog.PrimaryActivated;
import io.slotkeeper.core.raftlog.PrimaryElected;
import io.slotkeeper.local.FreePorts;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;

/** A real topology port in front of a fake coordinator with groups. */
final class GroupPort implements AutoCloseable {
    final RunningApi api = new RunningApi();
    final FakeServers servers = api.operations.servers();
    final int port = FreePorts.reserve();

    GroupPort() {
        var sources = new TopologyPort.Sources(api.operations, api.publisher, new NoPeers(), "127.0.0.1");
        TopologyOptions options = TopologyOptions.forPort(port).withApiAccess(AccessOptions.OPEN);
        RunningApi.await(TopologyPort.start(api.vertx, "127.0.0.1", options, sources));
    }

    RawClient connect() throws IOException {
        return new RawClient(port);
    }

    /** Lists exactly these servers of a group as down. */
    void markDown(String group, int... ports) {
        api.operations.apply(new DownNodesChanged(
                group,
                Arrays.stream(ports)
                        .mapToObj(each -> FakeServers.node(each).id())
                        .toList()));
    }

    /** Applies the records of a failover after a crash of the primary. */
    void failOver(String name, int successor) {
        Shard group = api.operations.state().map().shard(name).orElseThrow();
        long epoch = api.operations.state().nextElectionEpoch(group);
        servers.set(group.primary().port(), FakeServers.Condition.CRASHED);
        Election election = new Election(
                name,
                epoch,
                ElectionKind.FAILOVER,
                FakeServers.node(successor).id(),
                group.primary().id(),
                "PRIMARY_CRASHED",
                0,
                0);
        api.operations.apply(new PrimaryElected(election, group.epoch(), "The primary has crashed."));
        api.operations.apply(new PrimaryActivated(name, epoch, Map.of(), 0));
        markDown(name, group.primary().port());
    }

    @Override
    public void close() {
        api.close();
        FreePorts.release(port);
    }
}
