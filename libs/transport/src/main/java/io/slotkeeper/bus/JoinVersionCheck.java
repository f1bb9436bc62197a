package io.slotkeeper.bus;

import com.hazelcast.cluster.Address;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.cluster.impl.ClusterDataSerializerHook;
import com.hazelcast.internal.cluster.impl.operations.BeforeJoinCheckFailureOp;
import com.hazelcast.internal.nio.Packet;
import com.hazelcast.internal.serialization.impl.SerializationConstants;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.version.MemberVersion;
import io.slotkeeper.bus.access.RejectionLog;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses a joining member that runs another minor version of Hazelcast, and gives both sides the remedy. Thread-safe.
 *
 * <p>Hazelcast's own check comes after it has decoded the whole join request. That fails for some versions, so that
 * every retry logs a stack trace here and the joining member waits forever. This check reads only the start of the
 * request, which is the same in all versions.
 */
final class JoinVersionCheck {
    private static final Logger LOG = LoggerFactory.getLogger(JoinVersionCheck.class);

    // The flags in the first byte of an object header.
    private static final int HAS_CLASS_ID = 1;
    private static final int HAS_VERSION = 2;

    private final Node node;
    private final RejectionLog rejections = new RejectionLog();

    JoinVersionCheck(Node node) {
        this.node = node;
    }

    /** Passes a received packet on to Hazelcast, or refuses its sender. Called on an I/O thread. */
    void dispatch(Packet packet) {
        readJoinAttempt(packet)
                .filter(attempt ->
                        !attempt.version.asVersion().equals(node.getVersion().asVersion()))
                .ifPresentOrElse(
                        this::refuse,
                        () -> node.getNodeEngine().getPacketDispatcher().accept(packet));
    }

    private void refuse(JoinAttempt attempt) {
        MemberVersion own = node.getVersion();
        String reason = "the member at " + attempt.sender.getHost() + " runs Hazelcast " + attempt.version
                + ", but Slotkeeper runs " + own + ". Import slotkeeper-bom or depend on com.hazelcast:hazelcast:" + own
                + ", or use the TCP bridge.";
        rejections.log(reason);
        node.getNodeEngine().getOperationService().send(new BeforeJoinCheckFailureOp(reason), attempt.sender);
    }

    private Optional<JoinAttempt> readJoinAttempt(Packet packet) {
        if (packet.getPacketType() != Packet.Type.OPERATION
                || packet.getType() != SerializationConstants.CONSTANT_TYPE_DATA_SERIALIZABLE) {
            return Optional.empty();
        }
        try {
            ObjectDataInput in = node.getSerializationService().createObjectDataInput(packet);
            int classId = readClusterClassId(in);
            if (classId != ClusterDataSerializerHook.WHOIS_MASTER
                    && classId != ClusterDataSerializerHook.JOIN_REQUEST_OP) {
                return Optional.empty();
            }
            JoinAttempt attempt = new JoinAttempt();
            attempt.readData(in);
            return Optional.of(attempt).filter(read -> read.version != null && read.sender != null);
        } catch (IOException | HazelcastSerializationException | ClassCastException e) {
            LOG.debug("Cannot read the start of a packet; Hazelcast will report it", e);
            return Optional.empty();
        }
    }

    /** Reads an object header. Returns its class ID if it is a message of Hazelcast's cluster service, or else -1. */
    private static int readClusterClassId(ObjectDataInput in) throws IOException {
        int flags = in.readByte();
        if ((flags & HAS_CLASS_ID) == 0 || in.readInt() != ClusterDataSerializerHook.F_ID) {
            return -1;
        }
        int classId = in.readInt();
        if ((flags & HAS_VERSION) != 0) {
            in.readShort();
        }
        return classId;
    }

    /** The first fields of the two operations that start a join. It extends Operation only to decode its header. */
    private static final class JoinAttempt extends Operation {
        private MemberVersion version;
        private Address sender;

        @Override
        protected void readInternal(ObjectDataInput in) throws IOException {
            in.readInt(); // the serializer's type ID
            readClusterClassId(in);
            in.readByte(); // the packet version
            in.readInt(); // the build number
            version = in.readObject();
            sender = in.readObject();
        }
    }
}
