package io.slotkeeper.coordinator.publish;

import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.coordinator.PeerMessages;
import io.slotkeeper.coordinator.consensus.ConsensusLog;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;

/** Gives a {@link CurrencyCheck} access to the local log, and to the other coordinators' logs over the control connections. */
public record VoterLogs(String self, MessageTransport transport, ConsensusLog log, SlotMapPublisher publisher)
        implements CurrencyCheck.Logs {

    private static final String REQUEST = "last-index";

    /** Starts answering the other coordinators, and returns the check for this coordinator's map. */
    public static CurrencyCheck serve(
            Vertx vertx, String self, MessageTransport transport, ConsensusLog log, SlotMapPublisher publisher) {
        transport.handleRequests(
                PeerMessages.address(self, REQUEST),
                question -> Future.succeededFuture(
                        ByteBuffer.allocate(Long.BYTES).putLong(log.lastIndex()).array()));
        return new CurrencyCheck(vertx, new VoterLogs(self, transport, log, publisher));
    }

    @Override
    public List<Future<Long>> askVoters() {
        return log.voters().stream().map(voter -> ask(voter.id())).toList();
    }

    private Future<Long> ask(String voter) {
        return voter.equals(self)
                ? Future.succeededFuture(log.lastIndex())
                : transport
                        .request(PeerMessages.address(voter, REQUEST), new byte[0], CurrencyCheck.ROUND_MILLIS)
                        .map(answer -> ByteBuffer.wrap(answer).getLong());
    }

    @Override
    public long lastIndex() {
        return log.lastIndex();
    }

    @Override
    public OptionalLong versionAfter(long index) {
        return log.appliedIndex() >= index ? OptionalLong.of(log.state().map().version()) : OptionalLong.empty();
    }

    @Override
    public long publishedVersion() {
        return publisher.current().version();
    }
}
