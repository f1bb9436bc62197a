package io.slotkeeper.agent.health;

import io.slotkeeper.agent.declare.DeclaredKeeper;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeState;
import io.slotkeeper.bus.line.Lines;
import io.slotkeeper.bus.line.Rhythm;
import io.slotkeeper.core.protocol.AddressNames;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.WriteObstacle;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Tells all coordinators what clients would meet at the node: at once when it has changed, and every now and then for those that have
 * started since. All on the agent's event loop.
 */
public final class ConditionReporter {
    private static final long LOOK_MILLIS = 4 * Rhythm.AT_REST_MILLIS;
    private static final long TELL_NANOS = 5_000_000_000L;
    /** At first nobody may hear it, and a change at one node says nothing before the others' state is known: it is told at every look. */
    private static final long NEW_NANOS = 15_000_000_000L;
    /** Many users or much code are read again only so often. */
    private static final long LARGE_NANOS = 60_000_000_000L;

    private static final int LARGE = 200;

    private final Vertx vertx;
    private final Lines lines;
    private final NodeCommands node;
    private final Supplier<NodeState> state;
    private final Supplier<AgentIdentity> identity;
    private final DeclaredKeeper declared;
    private Optional<Map<String, String>> users = Optional.empty();
    private Optional<Map<String, String>> libraries = Optional.empty();
    private Optional<NodeCondition> told = Optional.empty();
    private long startedNanos;
    private long toldNanos;
    private long readNanos;
    private boolean asking;
    private Optional<Rhythm> rhythm = Optional.empty();

    public ConditionReporter(
            Vertx vertx,
            Lines lines,
            NodeCommands node,
            Supplier<NodeState> state,
            Supplier<AgentIdentity> identity,
            DeclaredKeeper declared) {
        this.declared = declared;
        this.vertx = vertx;
        this.lines = lines;
        this.node = node;
        this.state = state;
        this.identity = identity;
    }

    public void start() {
        startedNanos = System.nanoTime();
        rhythm = Optional.of(Rhythm.join(vertx, LOOK_MILLIS, this::look));
    }

    public void stop() {
        rhythm.ifPresent(Rhythm::stop);
    }

    private void look() {
        NodeState now = state.get();
        if (asking || now.process() != ProcessState.UP || now.problem() != NodeProblem.NONE) {
            return;
        }
        asking = true;
        declared.look();
        boolean large =
                users.map(Map::size).orElse(0) + libraries.map(Map::size).orElse(0) > LARGE;
        if (!large || System.nanoTime() - readNanos > LARGE_NANOS) {
            readNanos = System.nanoTime();
            node.run(ConditionQuestions.BELONGINGS).onSuccess(this::belongings);
        }
        node.run(ConditionQuestions.OBSTACLES)
                .onSuccess(replies -> tell(ConditionQuestions.obstacle(replies)))
                .onComplete(done -> asking = false);
    }

    private void belongings(List<NodeReply> replies) {
        users = ConditionQuestions.users(replies.get(0));
        libraries = ConditionQuestions.libraries(replies.get(1));
    }

    private void tell(Optional<WriteObstacle> obstacle) {
        AgentIdentity self = identity.get();
        NodeCondition condition =
                declared.addTo(NodeCondition.of(self.name(), self.instance(), obstacle, users, libraries));
        long now = System.nanoTime();
        if (!told.equals(Optional.of(condition)) || now - toldNanos > TELL_NANOS || now - startedNanos < NEW_NANOS) {
            told = Optional.of(condition);
            toldNanos = now;
            lines.send(AddressNames.CONDITIONS, condition.encode());
        }
    }
}
