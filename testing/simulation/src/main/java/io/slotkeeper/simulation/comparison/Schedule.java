package io.slotkeeper.simulation.comparison;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A sequence of steps to perform on a cluster. The seed determines the schedule. */
public record Schedule(long seed, Layout layout, List<Step> steps) {
    private static final int MIN_NODES = 2;
    private static final int MAX_NODES = 4;
    private static final int MIN_STEPS = 5;
    private static final int MAX_STEPS = 16;

    /** Copies the steps. */
    public Schedule {
        steps = List.copyOf(steps);
    }

    /** Generates the schedule of a seed. */
    public static Schedule of(long seed) {
        Random random = new Random(seed);
        int nodes = MIN_NODES + random.nextInt(MAX_NODES - MIN_NODES + 1);
        int shards = nodes > 2 && random.nextInt(4) == 0 ? 2 : 1;
        return of(seed, random, new Layout(nodes, shards, random.nextInt(3) == 0));
    }

    /** Generates the schedule of a seed for servers without cluster mode. */
    public static Schedule standalone(long seed) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        int nodes = MIN_NODES + random.nextInt(MAX_NODES - MIN_NODES + 1);
        Layout.Mode mode = random.nextBoolean() ? Layout.Mode.STANDALONE : Layout.Mode.STANDALONE_WITH_REPLICAOF;
        return of(seed, random, new Layout(nodes, 1, random.nextInt(3) == 0, mode));
    }

    private static Schedule of(long seed, Random random, Layout layout) {
        int nodes = layout.nodes();
        int count = MIN_STEPS + random.nextInt(MAX_STEPS - MIN_STEPS + 1);
        NodeAction.Condition[] conditions = new NodeAction.Condition[nodes];
        Arrays.fill(conditions, NodeAction.Condition.RUNNING);
        List<Step> steps = new ArrayList<>();
        steps.add(new Step(NodeAction.WRITE, 0, 0));
        while (steps.size() < count) {
            int node = random.nextInt(nodes);
            int other = (node + 1 + random.nextInt(nodes - 1)) % nodes;
            NodeAction action = draw(random, conditions[node], layout);
            conditions[node] = action.after();
            steps.add(new Step(action, node, other));
        }
        return new Schedule(seed, layout, steps);
    }

    private static NodeAction draw(Random random, NodeAction.Condition condition, Layout layout) {
        List<NodeAction> tickets = Arrays.stream(NodeAction.values())
                .filter(action -> action.condition() == condition)
                // The setting that stalls full syncs also stalls AOF rewrites.
                .filter(action -> action != NodeAction.STALL_COPIES || !layout.appendOnly())
                .flatMap(action -> Collections.nCopies(action.weight(layout), action).stream())
                .toList();
        return tickets.get(random.nextInt(tickets.size()));
    }

    /** Returns a copy with different steps. */
    Schedule with(List<Step> others) {
        return new Schedule(seed, layout, others);
    }

    @Override
    public String toString() {
        return "seed " + seed + ": " + layout + "\n"
                + IntStream.range(0, steps.size())
                        .mapToObj(i -> "  " + (i + 1) + ". " + steps.get(i))
                        .collect(Collectors.joining("\n"));
    }
}
