package io.slotkeeper.coordinator.group;

import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.coordinator.PeerMessages;
import io.slotkeeper.coordinator.consensus.Admission.DirectoryState;
import io.slotkeeper.coordinator.consensus.Voter;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Asks the leader to make a new or replacement coordinator a voter, and retries until that succeeds. Methods block.
 *
 * @param others supplies the current state of the other coordinators by ID
 * @param pause receives the reason for a failed attempt, and returns when the next attempt is due
 */
record VoterRegistration(
        MessageTransport transport, Voter self, Supplier<Map<String, CoordinatorInfo>> others, Consumer<String> pause) {
    private static final long CHANGE_TIMEOUT_MILLIS = 20_000;

    /**
     * Removes a lost coordinator with the same voter name, before the new log is opened. The leader would otherwise
     * mistake the new log for the lost one. Ratis then closes the new log permanently if it is not a voter and has no
     * contact for an election timeout.
     */
    void removeLostVoter() {
        if (isNameTaken(others.get())) {
            retry(new CompletableFuture<>(), infos -> askLeader(infos, "expel"));
        }
    }

    /**
     * Blocks until this coordinator has the whole log and is a voter.
     *
     * @param logFailed completes with the reason when the log fails
     * @throws IllegalStateException if the log fails; only a restart helps then
     */
    void register(CompletableFuture<String> logFailed) {
        // After a crash during a replacement, a voter with this name may still be the lost coordinator. After this
        // step, it can only be this coordinator.
        retry(logFailed, infos -> {
            // Fails while there is no leader: a lack of replies does not prove that the name is free.
            leaderOf(infos);
            if (isNameTaken(infos)) {
                askLeader(infos, "expel");
            }
        });
        retry(logFailed, infos -> askLeader(infos, "include"));
    }

    private void retry(CompletableFuture<String> logFailed, Consumer<Map<String, CoordinatorInfo>> step) {
        while (true) {
            try {
                step.accept(others.get());
                return;
            } catch (IllegalStateException e) {
                if (logFailed.isDone()) {
                    throw new IllegalStateException(
                            "coordinator " + self.id() + " could not become a voter: " + logFailed.join(), e);
                }
                pause.accept(String.valueOf(e.getMessage()));
            }
        }
    }

    private boolean isNameTaken(Map<String, CoordinatorInfo> infos) {
        String id = self.id();
        return infos.values().stream()
                .filter(other -> other.directoryState() == DirectoryState.MEMBER)
                .filter(other -> other.peers().containsKey(id))
                .anyMatch(other -> other.names().getOrDefault(id, id).equals(self.name()));
    }

    private static String leaderOf(Map<String, CoordinatorInfo> infos) {
        return infos.values().stream()
                .map(CoordinatorInfo::leader)
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the other coordinators have no leader"));
    }

    private void askLeader(Map<String, CoordinatorInfo> infos, String action) {
        String leader = leaderOf(infos);
        JsonObject body =
                new JsonObject().put("id", self.id()).put("name", self.name()).put("address", self.address());
        try {
            transport
                    .request(PeerMessages.address(leader, action), PeerMessages.encode(body), CHANGE_TIMEOUT_MILLIS)
                    .await();
        } catch (RuntimeException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }
}
