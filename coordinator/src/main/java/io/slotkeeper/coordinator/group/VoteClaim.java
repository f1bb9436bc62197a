package io.slotkeeper.coordinator.group;

import io.slotkeeper.bus.line.Lines;
import io.slotkeeper.coordinator.JsonMessage;
import io.slotkeeper.coordinator.consensus.Admission.Standing;
import io.slotkeeper.coordinator.consensus.Voter;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Asks whoever leads for the vote of a coordinator that is added or stands in for a lost one, until it has it. Blocks.
 *
 * @param others what the other coordinators say of themselves now, by id
 * @param pause is told why an attempt has failed, and returns when the next one is due
 */
record VoteClaim(Lines lines, Voter self, Supplier<Map<String, Introduction>> others, Consumer<String> pause) {
    private static final long CHANGE_MILLIS = 20_000;

    /**
     * Has the vote of a lost one of the same name taken away, before the new log is opened. The leader would take that log for the lost
     * one's; Ratis then closes it for good if it has no vote and hears nobody for an election timeout.
     */
    void displace() {
        if (isTaken(others.get())) {
            Optional<String> failure = attempt(now -> ask(now, "expel"));
            while (failure.isPresent()) {
                pause.accept(failure.get());
                failure = attempt(now -> ask(now, "expel"));
            }
        }
    }

    /**
     * Returns when this one holds the whole log, and votes.
     *
     * @param logFailed completes with the reason when its log has ended
     * @throws IllegalStateException then: only another start helps
     */
    void claim(CompletableFuture<String> logFailed) {
        // After a crash in the middle, the vote of that name may be the lost one's still. Later it can only be this
        // one's own.
        insist(logFailed, now -> {
            // Fails while nobody leads: silence is no proof that the name is free.
            leaderOf(now);
            if (isTaken(now)) {
                ask(now, "expel");
            }
        });
        insist(logFailed, now -> ask(now, "include"));
    }

    private void insist(CompletableFuture<String> logFailed, Consumer<Map<String, Introduction>> step) {
        for (Optional<String> failure = attempt(step); failure.isPresent(); failure = attempt(step)) {
            if (logFailed.isDone()) {
                throw new IllegalStateException("coordinator " + self.id() + " got no vote: " + logFailed.join());
            }
            pause.accept(failure.get());
        }
    }

    /** Why it has failed, if it has. */
    private Optional<String> attempt(Consumer<Map<String, Introduction>> step) {
        try {
            step.accept(others.get());
            return Optional.empty();
        } catch (IllegalStateException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private boolean isTaken(Map<String, Introduction> now) {
        String id = self.id();
        return now.values().stream()
                .filter(other -> other.standing() == Standing.MEMBER)
                .filter(other -> other.peers().containsKey(id))
                .anyMatch(other -> other.names().getOrDefault(id, id).equals(self.name()));
    }

    private static String leaderOf(Map<String, Introduction> now) {
        return now.values().stream()
                .map(Introduction::leader)
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the others have no leader"));
    }

    private void ask(Map<String, Introduction> now, String what) {
        String leader = leaderOf(now);
        JsonObject body =
                new JsonObject().put("id", self.id()).put("name", self.name()).put("address", self.address());
        try {
            CoordinatorGroup.await(
                    lines.ask(CoordinatorGroup.address(leader, what), JsonMessage.encode(body), CHANGE_MILLIS));
        } catch (CompletionException e) {
            throw new IllegalStateException(e.getCause().getMessage(), e);
        }
    }
}
