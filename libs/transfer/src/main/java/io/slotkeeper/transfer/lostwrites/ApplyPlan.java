package io.slotkeeper.transfer.lostwrites;

import io.slotkeeper.resp.DatabaseKey;
import io.slotkeeper.resp.SavedEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides what happens to each key of a record. Slotkeeper cannot tell whether a saved value is current: a server does not replicate a
 * {@code DEL} that found nothing, and a client may have acted on a read. A live key therefore changes only if the operator names it.
 *
 * @param units the steps, grouped so that each group can run as one transaction
 */
public record ApplyPlan(List<List<Step>> units) {
    /**
     * What the operator has asked for.
     *
     * @param overwrite the keys that get their saved state
     * @param prefix goes before the names of copies of the other keys; not empty
     */
    public record Request(Predicate<DatabaseKey> selected, Predicate<DatabaseKey> overwrite, Optional<String> prefix) {
        Optional<DatabaseKey> copyOf(DatabaseKey key) {
            return prefix.map(text -> new DatabaseKey(key.database(), text + key.name()));
        }
    }

    public enum Action {
        /** The key or its copy has the saved state. */
        UNCHANGED,
        OVERWRITE,
        COPY,
        /** The key differs, and the operator has not asked for a change. */
        LEAVE,
        /** The operator has asked for a change that is not possible. */
        REFUSE
    }

    /**
     * The decision for one key.
     *
     * @param reason a clause; empty unless the key is left or refused
     */
    public record Step(DatabaseKey key, Action action, String reason) {}

    /** How a key on the primary compares with a saved value. */
    enum State {
        SAME,
        ABSENT,
        OTHER
    }

    /**
     * Makes the plan.
     *
     * @param live the state of each key that has a saved value
     * @param copies the state of the copy of each such key, if there is a prefix
     */
    static ApplyPlan of(
            LostWritesRecord record, Request request, Map<DatabaseKey, State> live, Map<DatabaseKey, State> copies) {
        List<List<Step>> units = new ArrayList<>();
        for (Set<DatabaseKey> unit : record.units(request.selected)) {
            Optional<String> obstacle = unit.stream()
                    .filter(key ->
                            live.get(key) != State.SAME && !(live.containsKey(key) && request.overwrite.test(key)))
                    .findFirst()
                    .map(key -> "a transaction links it to " + QuotedText.of(key)
                            + (live.containsKey(key)
                                    ? ", which --overwrite does not name"
                                    : ", whose value was not saved"));
            List<Step> together = new ArrayList<>();
            for (DatabaseKey key : unit) {
                boolean named = request.overwrite.test(key);
                if (!named && !request.selected.test(key)) {
                    continue;
                }
                Step step = decide(
                        key,
                        named,
                        Optional.ofNullable(record.values().get(key)),
                        live.get(key),
                        Optional.ofNullable(copies.get(key)));
                if (step.action != Action.OVERWRITE) {
                    units.add(List.of(step));
                } else {
                    together.add(obstacle.map(reason -> new Step(key, Action.REFUSE, reason))
                            .orElse(step));
                }
            }
            if (!together.isEmpty()) {
                units.add(together);
            }
        }
        return new ApplyPlan(units);
    }

    private static Step decide(
            DatabaseKey key, boolean named, Optional<SavedEntry.Value> saved, State live, Optional<State> copy) {
        if (saved.isEmpty()) {
            return new Step(key, named ? Action.REFUSE : Action.LEAVE, "its value was not saved");
        }
        if (live == State.SAME) {
            return new Step(key, Action.UNCHANGED, "");
        }
        if (named) {
            return new Step(key, Action.OVERWRITE, "");
        }
        if (copy.isEmpty()) {
            return new Step(key, Action.LEAVE, "it differs");
        }
        if (saved.get().dump().isEmpty()) {
            return new Step(key, Action.LEAVE, "the lost writes deleted it, so there is nothing to copy");
        }
        return switch (copy.get()) {
            case SAME -> new Step(key, Action.UNCHANGED, "");
            case ABSENT -> new Step(key, Action.COPY, "");
            case OTHER -> new Step(key, Action.REFUSE, "another key has the name of its copy");
        };
    }

    public List<Step> steps(Action... actions) {
        Set<Action> wanted = Set.of(actions);
        return units.stream()
                .flatMap(List::stream)
                .filter(step -> wanted.contains(step.action))
                .toList();
    }
}
