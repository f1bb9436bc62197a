package io.slotkeeper.coordinator.publish;

import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.coordinator.PeerMessages;
import io.slotkeeper.coordinator.consensus.ConsensusLog;
import io.slotkeeper.core.map.InSyncSet;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Proves on request that this coordinator's published map is current, which clients need to confirm writes.
 *
 * <p>Every committed entry is in the logs of a quorum. So a coordinator that asks a quorum for their last indexes, and
 * then applies its own log that far, has everything that was committed before it asked. That holds on the leader and on
 * followers, and depends on no election timeout. Thread-safe.
 */
public final class CurrencyCheck {
    /** How far a map that is presented as current may be behind. */
    private static final long MAX_AGE_NANOS =
            TimeUnit.MILLISECONDS.toNanos(InSyncSet.EXPIRY_MILLIS - InSyncSet.CLIENT_MAX_AGE_MILLIS);

    /** How long a proof is reused, and how long a new one may take. */
    static final long ROUND_MILLIS = 1000;

    private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(ROUND_MILLIS);
    private static final long POLL_MILLIS = 10;
    private static final String REQUEST = "last-index";

    /** The logs of the coordinators, as this one sees them. */
    interface Logs {
        /** Asks every voter for the index of its last log entry. */
        List<Future<Long>> askVoters();

        /** Returns the index of this coordinator's last log entry. */
        long lastIndex();

        /** Returns the version of this coordinator's map, or empty if it has not applied the entry at the index yet. */
        OptionalLong versionAfter(long index);

        /** Returns the newest version that this coordinator has published. */
        long publishedVersion();
    }

    private final Vertx vertx;
    private final Logs logs;
    private Optional<Round> latest = Optional.empty();

    CurrencyCheck(Vertx vertx, Logs logs) {
        this.vertx = vertx;
        this.logs = logs;
    }

    /** Starts answering the other coordinators, and returns the check for this coordinator's map. */
    public static CurrencyCheck serve(
            Vertx vertx, String self, MessageTransport transport, ConsensusLog log, SlotMapPublisher publisher) {
        transport.handleRequests(
                PeerMessages.address(self, REQUEST),
                _ -> Future.succeededFuture(
                        ByteBuffer.allocate(Long.BYTES).putLong(log.lastIndex()).array()));
        return new CurrencyCheck(vertx, new Logs() {
            @Override
            public List<Future<Long>> askVoters() {
                return log.voters().stream().map(voter -> ask(voter.id())).toList();
            }

            private Future<Long> ask(String voter) {
                return voter.equals(self)
                        ? Future.succeededFuture(log.lastIndex())
                        : transport
                                .request(PeerMessages.address(voter, REQUEST), new byte[0], ROUND_MILLIS)
                                .map(answer -> ByteBuffer.wrap(answer).getLong());
            }

            @Override
            public long lastIndex() {
                return log.lastIndex();
            }

            @Override
            public OptionalLong versionAfter(long index) {
                return log.appliedIndex() >= index
                        ? OptionalLong.of(log.state().map().version())
                        : OptionalLong.empty();
            }

            @Override
            public long publishedVersion() {
                return publisher.current().version();
            }
        });
    }

    /**
     * Returns whether the published map has every change that was committed more than 2 s ago. The future completes on
     * the caller's context within about a second.
     */
    public Future<Boolean> isCurrent() {
        Context caller = vertx.getOrCreateContext();
        Round round = round(caller);
        return Future.fromCompletionStage(round.proven, caller)
                .map(proven -> proven && round.ageNanos() < MAX_AGE_NANOS);
    }

    private synchronized Round round(Context caller) {
        if (latest.filter(round -> round.ageNanos() < ROUND_NANOS).isEmpty()) {
            Round next = new Round();
            latest = Optional.of(next);
            caller.runOnContext(now -> next.start());
        }
        return latest.orElseThrow();
    }

    /** One attempt at a proof. It runs on the context of the caller that caused it. */
    private final class Round {
        private final long beganNanos = System.nanoTime();
        private final CompletableFuture<Boolean> proven = new CompletableFuture<>();
        private final List<Long> lastIndexes = new ArrayList<>();
        private int quorum;
        private long ownIndex;
        private OptionalLong version = OptionalLong.empty();

        long ageNanos() {
            return System.nanoTime() - beganNanos;
        }

        void start() {
            // The timer comes first, so that the round also ends if the log is closed and throws.
            vertx.setPeriodic(POLL_MILLIS, timer -> {
                if (proven.isDone() || ageNanos() > ROUND_NANOS) {
                    vertx.cancelTimer(timer);
                    proven.complete(false);
                } else {
                    advance();
                }
            });
            List<Future<Long>> answers = logs.askVoters();
            quorum = answers.size() / 2 + 1;
            // The voters come from this log's newest configuration, whose quorum may lack the entries before it.
            ownIndex = logs.lastIndex();
            answers.forEach(answer -> answer.onSuccess(index -> {
                lastIndexes.add(index);
                Collections.sort(lastIndexes);
                advance();
            }));
        }

        private void advance() {
            if (version.isEmpty() && quorum > 0 && lastIndexes.size() >= quorum) {
                // Any quorum will do, so take the one with the shortest logs.
                version = logs.versionAfter(Math.max(ownIndex, lastIndexes.get(quorum - 1)));
            }
            if (version.isPresent() && logs.publishedVersion() >= version.getAsLong()) {
                proven.complete(true);
            }
        }
    }
}
