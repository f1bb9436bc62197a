package io.slotkeeper.coordinator.site;

import io.slotkeeper.core.codec.BinaryInput;
import io.slotkeeper.core.codec.BinaryOutput;
import io.slotkeeper.core.codec.FieldCodec;
import io.slotkeeper.core.raftlog.Sites;

/**
 * What the Raft leader of one site keeps telling the coordinators of the other.
 *
 * @param site the zone of the sender's group; empty for the first site
 * @param sites the sender's view, with the role that its group really has
 * @param appliedIndex changes whenever the sender's state does
 * @param copyAgeMillis how long ago a standby last had the other group's current state
 */
public record Beacon(String leader, String site, String clusterId, Sites sites, long appliedIndex, long copyAgeMillis) {
    byte[] encode() {
        BinaryOutput out = new BinaryOutput();
        FieldCodec.write(out, this);
        return out.toByteArray();
    }

    /** Ignores trailing bytes, because a later release may append fields. */
    static Beacon decode(byte[] bytes) {
        return FieldCodec.read(new BinaryInput(bytes), Beacon.class);
    }
}
