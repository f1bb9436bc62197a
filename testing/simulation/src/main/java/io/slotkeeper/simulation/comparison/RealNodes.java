package io.slotkeeper.simulation.comparison;

import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.LocalRedisGroup;
import io.slotkeeper.testkit.RedisServerOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** Real servers with the settings that Slotkeeper applies. A subclass has the commands of one server mode. */
abstract sealed class RealNodes implements Nodes permits RealClusterNodes, RealStandaloneNodes {
    private final LocalRedisGroup group;
    final List<RealNode> nodes;
    /** The index of each node, by its ID. */
    final Map<String, Integer> numbers = new HashMap<>();

    RealNodes(LocalRedisGroup group, List<RealNode> nodes) {
        this.group = group;
        this.nodes = nodes;
        nodes.forEach(node -> numbers.put(node.id(), numbers.size()));
    }

    /** Starts the servers. Use {@link #readStates} to see when they are in sync. */
    static Nodes start(RedisBinary binary, Layout layout) {
        UnaryOperator<RedisServerOptions> mode =
                layout.isStandalone() ? RealStandaloneNodes.options(layout) : UnaryOperator.identity();
        // Only the schedule may advance the replication offsets, so replication pings are turned off in effect.
        LocalRedisGroup group = LocalRedisGroup.start(
                binary,
                layout.nodes(),
                options -> mode.apply(options)
                        .withPersistence(layout.appendOnly())
                        .withLine("repl-ping-replica-period 3600"));
        try {
            RealNodes nodes =
                    layout.isStandalone() ? new RealStandaloneNodes(group) : new RealClusterNodes(group, layout);
            nodes.form();
            return nodes;
        } catch (RuntimeException e) {
            group.close();
            throw e;
        }
    }

    /** Gives the servers their initial roles. */
    abstract void form();

    abstract void write(RealNode node, int number);

    abstract void replicate(RealNode node, RealNode primary);

    abstract void promote(RealNode node);

    abstract void allowFullSyncs(RealNode node);

    /** Reads the state of a running server. */
    abstract ServerState state(RealNode node, Info info);

    @Override
    public boolean perform(Step step, int number) {
        RealNode node = nodes.get(step.node());
        boolean otherUnavailable =
                step.action() == NodeAction.MEET && nodes.get(step.other()).condition() != NodeAction.Condition.RUNNING;
        if (step.action().condition() != node.condition() || otherUnavailable) {
            return false;
        }
        try {
            performOn(step, node, number);
            return true;
        } catch (JedisDataException e) {
            // A refusal is a valid result of the step.
            return false;
        }
    }

    private void performOn(Step step, RealNode node, int number) {
        switch (step.action()) {
            case WRITE -> write(node, number);
            case SAVE -> node.save();
            case BACK_UP -> node.files().backUp();
            case KILL -> node.kill();
            case START -> node.server().start();
            case START_OLD -> {
                node.files().restore();
                node.server().start();
            }
            case START_EMPTY -> {
                node.files().clear();
                node.server().start();
            }
            case REPLICATE -> replicate(node, nodes.get(step.other()));
            case TAKE_OVER -> promote(node);
            case FORGET ->
                node.probe()
                        .command("CLUSTER", "FORGET", nodes.get(step.other()).id());
            case MEET -> node.meet(nodes.get(step.other()));
            case STOP -> node.stop(true);
            case CONTINUE -> node.stop(false);
            case HOLD_COPIES -> node.configureFullSyncs(true, false);
            case STALL_COPIES -> node.configureFullSyncs(false, true);
            case ALLOW_COPIES -> allowFullSyncs(node);
            case BREAK_LINK -> node.loginToPrimary("wrong");
            case MEND_LINK -> node.loginToPrimary("");
        }
    }

    @Override
    public List<Optional<ServerState>> readStates() {
        return nodes.stream().map(this::readState).toList();
    }

    private Optional<ServerState> readState(RealNode node) {
        if (node.condition() != NodeAction.Condition.RUNNING) {
            return Optional.empty();
        }
        try {
            Info info = Info.of((String) node.probe().command("INFO"));
            return info.isRewriting() || info.isLoading() ? Optional.empty() : Optional.of(state(node, info));
        } catch (JedisException e) {
            // The node is starting, loading, writing files or in a handshake. The caller polls again.
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        nodes.forEach(node -> node.probe().close());
        group.close();
    }
}
