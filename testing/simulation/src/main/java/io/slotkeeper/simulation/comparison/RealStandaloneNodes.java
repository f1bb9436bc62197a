package io.slotkeeper.simulation.comparison;

import io.slotkeeper.testkit.LocalRedisGroup;
import io.slotkeeper.testkit.RedisServerOptions;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** Real servers without cluster mode, which start with the boot guard. The first one is the initial primary. */
final class RealStandaloneNodes extends RealNodes {
    RealStandaloneNodes(LocalRedisGroup group) {
        super(
                group,
                group.servers().stream()
                        .map(server -> new RealNode(server, true))
                        .toList());
    }

    /** Returns the change to each server's options. It must be applied to the first server first. */
    static UnaryOperator<RedisServerOptions> options(Layout layout) {
        AtomicInteger firstPort = new AtomicInteger();
        return options -> {
            boolean first = firstPort.compareAndSet(0, options.port());
            RedisServerOptions standalone = options.withBootGuard(true).withLine("cluster-enabled no");
            return first || layout.mode() != Layout.Mode.STANDALONE_WITH_REPLICAOF
                    ? standalone
                    : standalone.withLine("replicaof " + options.endpoint().bind() + " " + firstPort.get());
        };
    }

    @Override
    void form() {
        nodes.forEach(this::allowFullSyncs);
        nodes.stream().skip(1).forEach(node -> replicate(node, nodes.get(0)));
    }

    @Override
    void write(RealNode node, int number) {
        node.probe().command("SET", Integer.toString(number), "");
    }

    @Override
    void replicate(RealNode node, RealNode primary) {
        node.probe().command("REPLICAOF", primary.server().address().getHost(), primary.id());
    }

    @Override
    void promote(RealNode node) {
        node.probe().command("REPLICAOF", "NO", "ONE");
    }

    @Override
    void allowFullSyncs(RealNode node) {
        node.configureFullSyncs(false, false);
        node.probe().command("CONFIG", "SET", "min-replicas-to-write", "0");
    }

    @Override
    ServerState state(RealNode node, Info info) {
        return new ServerState(
                info.primaryPort().map(numbers::get).map(OptionalInt::of).orElse(OptionalInt.empty()),
                info.replicas(),
                info.link(),
                info.history(),
                node.writes(),
                0,
                Map.of(),
                List.of());
    }
}
