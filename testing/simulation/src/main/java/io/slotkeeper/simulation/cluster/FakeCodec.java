package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.GuardedCommand;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.HeartbeatReader;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.PeerLeaseRequest;
import io.slotkeeper.core.raftlog.RecordCodec;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import java.util.HashMap;
import java.util.Map;

/**
 * Encodes and decodes every message, as between real processes, or passes it through unchanged. Encoding costs more
 * than the rest of a simulation, and repeating it in a million runs finds no new bugs.
 */
final class FakeCodec {
    private final boolean encodes;
    private final Map<String, Heartbeat> previous = new HashMap<>();
    private final Map<String, HeartbeatReader> readers = new HashMap<>();

    FakeCodec(boolean encodes) {
        this.encodes = encodes;
    }

    /** Encodes only the changes, as an agent does. */
    Heartbeat roundTrip(Heartbeat heartbeat) {
        if (!encodes) {
            return heartbeat;
        }
        String agent = heartbeat.report().identity().commandAddress();
        Heartbeat before = previous.put(agent, heartbeat);
        byte[] message = before == null ? heartbeat.encode() : heartbeat.encodeAfter(before);
        return readers.computeIfAbsent(agent, first -> new HeartbeatReader()).read(message);
    }

    GuardedCommand roundTrip(GuardedCommand command) {
        return encodes ? GuardedCommand.decode(command.encode()) : command;
    }

    CommandReply roundTrip(CommandReply reply) {
        return encodes ? CommandReply.decode(reply.encode()) : reply;
    }

    LeaseGrant roundTrip(LeaseGrant grant) {
        return encodes ? LeaseGrant.decode(grant.encode()) : grant;
    }

    PeerLeaseRequest roundTrip(PeerLeaseRequest request) {
        return encodes ? PeerLeaseRequest.decode(request.encode()) : request;
    }

    SlotMapRecord roundTrip(SlotMapRecord record) {
        return encodes ? RecordCodec.decode(RecordCodec.encode(record)) : record;
    }
}
