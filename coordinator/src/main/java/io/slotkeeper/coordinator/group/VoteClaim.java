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
 * Asks the leader to make a new or replacement coordinator a voter, and retries until that succeeds. Methods block.
 *
 * @param others supplies the current state of the other coordinators by ID
 * @param pause receives the reason for a failed attempt, and returns when the next attempt is due
 */
record VoteClaim(Lines lines, Voter self, Supplier<Map<String, Introduction>> others, Consumer<String> pause) {
    private static final long CHANGE_MILLIS = 20_000;

    /**
     * Removes a lost coordinator with the same voter name, before the new log is opened. The leader would otherwise
     * mistake the new log for the lost one. Ratis then closes the new log permanently if it is not a voter and has no
     * contact for an election timeout.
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
     * Blocks until this coordinator has the whole log and is a voter.
     *
     * @param logFailed completes with the reason when the log fails
     * @throws IllegalStateException if the log fails; only a restart helps then
     */
    void claim(CompletableFuture<String> logFailed) {
        // After a crash during a replacement, a voter with this name may still be the lost coordinator. After this
        // step, it can only be this coordinator.
        insist(logFailed, now -> {
            // Fails while there is no leader: a lack of replies does not prove that the name is free.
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
                throw new IllegalStateException("coordinator " + self.id() + " could not become a voter: " + logFailed.join());
            }
            pause.accept(failure.get());
        }
    }

    /** Runs one attempt, and returns the reason if it failed. */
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
                .orElseThrow(() -> new IllegalStateException("the other coordinators have no leader"));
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
