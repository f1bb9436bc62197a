package io.slotkeeper.simulation.scenario;

import io.slotkeeper.simulation.redis.FakeNode;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * What a run without cluster mode adds to its {@link Setup}. The shards of the setup are groups, named g1 and g2.
 *
 * @param configFiles which nodes have a {@code replicaof} line
 * @param bystander whether there is a further group, which no fault hits
 */
record GroupSetup(ConfigFiles configFiles, boolean bystander) {
    static final String BYSTANDER = "bystander";

    private static final int BYSTANDER_ONE_IN = 4;

    /** The roles in which the nodes of a group start. */
    enum ConfigFiles {
        /** Every node starts as a primary. */
        NO_REPLICAOF,
        /** The first replicas name the first primary, as in most installations. */
        REPLICAOF_FIRST_PRIMARY,
        /** Any node may name any other, as after {@code CONFIG REWRITE} at different times. */
        REPLICAOF_ANY
    }

    static GroupSetup draw(Random random) {
        ConfigFiles[] all = ConfigFiles.values();
        return new GroupSetup(all[random.nextInt(all.length)], random.nextInt(BYSTANDER_ONE_IN) == 0);
    }

    /** Writes the {@code replicaof} lines of a group's nodes, of which the first is the primary. */
    void configure(List<FakeNode> nodes, Random random) {
        for (FakeNode node : nodes) {
            FakeNode named = switch (configFiles) {
                case NO_REPLICAOF -> node;
                case REPLICAOF_FIRST_PRIMARY -> nodes.get(0);
                case REPLICAOF_ANY -> nodes.get(random.nextInt(nodes.size()));
            };
            node.standalone().configuredPrimary = Optional.of(named).filter(other -> other != node);
        }
    }

    @Override
    public String toString() {
        return "the shards are groups without cluster mode, config files " + configFiles
                + (bystander ? ", with a bystander group" : "");
    }
}
