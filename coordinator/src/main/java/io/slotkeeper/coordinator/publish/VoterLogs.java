package io.slotkeeper.coordinator.publish;

import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.coordinator.consensus.ConsensusLog;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;

/** Gives a {@link CurrencyCheck} access to the local log, and to the other coordinators' logs over the control connections. */
public final class VoterLogs implements CurrencyCheck.Logs {
    private final String self;
    private final MessageTransport transport;
    private final ConsensusLog log;
    private final SlotMapPublisher publisher;

    private VoterLogs(String self, MessageTransport transport, ConsensusLog log, SlotMapPublisher publisher) {
        this.self = self;
        this.transport = transport;
        this.log = log;
        this.publisher = publisher;
    }

    /** Starts answering the other coordinators, and returns the check for this coordinator's map. */
    public static CurrencyCheck serve(
            Vertx vertx, String self, MessageTransport transport, ConsensusLog log, SlotMapPublisher publisher) {
        transport.handleRequests(
                address(self),
                question -> Future.succeededFuture(
                        ByteBuffer.allocate(Long.BYTES).putLong(log.lastIndex()).array()));
        return new CurrencyCheck(vertx, new VoterLogs(self, transport, log, publisher));
    }

    private static String address(String coordinator) {
        return "slotkeeper.internal.coordinator." + coordinator + ".last-index";
    }

    @Override
    public List<Future<Long>> askVoters() {
        return log.voters().stream().map(voter -> ask(voter.id())).toList();
    }

    private Future<Long> ask(String voter) {
        return voter.equals(self)
                ? Future.succeededFuture(log.lastIndex())
                : transport
                        .request(address(voter), new byte[0], CurrencyCheck.ROUND_MILLIS)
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
