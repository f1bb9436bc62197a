package io.slotkeeper.simulation.comparison;

import io.slotkeeper.simulation.redis.Release;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The simulator's run through a schedule. It can be repeated with a different message order in the last step. */
final class Replay {
    private final Layout layout;
    private final Release release;
    private final SimulatorNodes nodes;
    private final ShortNames names = new ShortNames();
    private final List<Taken> taken = new ArrayList<>();
    private List<String> state;

    private record Taken(Step step, Race race) {}

    Replay(Layout layout, Release release) {
        this.layout = layout;
        this.release = release;
        this.nodes = new SimulatorNodes(layout, release);
        refreshState();
    }

    /** Performs a step, and returns whether the node accepted it. */
    boolean perform(Step step) {
        return perform(new Taken(step, Race.NONE));
    }

    private boolean perform(Taken next) {
        taken.add(next);
        nodes.setMessageOrder(next.race);
        boolean done = nodes.perform(next.step, taken.size());
        refreshState();
        return done;
    }

    private void refreshState() {
        List<Optional<ServerState>> states = nodes.readStates();
        state = names.describe(states);
        names.remember(states);
    }

    /** Returns the current state, one line per node. */
    List<String> state() {
        return state;
    }

    /**
     * Returns a replay of the same steps that ends in the wanted state, if some message order in the last step leads
     * there.
     */
    Optional<Replay> findRaceEndingIn(List<String> wanted) {
        return Race.all(taken.isEmpty() ? 0 : layout.nodes())
                .map(this::replayWith)
                .filter(other -> other.state.equals(wanted))
                .findFirst();
    }

    private Replay replayWith(Race race) {
        int last = taken.size() - 1;
        Replay other = new Replay(layout, release);
        taken.subList(0, last).forEach(other::perform);
        other.perform(new Taken(taken.get(last).step, race));
        return other;
    }
}
