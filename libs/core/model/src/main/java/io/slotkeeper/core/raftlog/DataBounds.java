package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.safety.StreamOffset;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a leader has seen of a shard's data, and no later report shows. It is in the Raft log, because the nodes that could show it
 * again may be down when it matters.
 *
 * @param epoch the shard epoch of the primary
 * @param primaryFiles how that primary's process saves its data
 * @param required the end of writes that the primary had for {@link #MAX_LAG_MILLIS} or more. A replica without them is stale
 * @param ceilings for each replica that is disconnected from the primary, a history marker that follows all that it has received
 * @param diverged the nodes that may have writes which no primary of the shard has. Their files do not show that after a restart
 */
public record DataBounds(
        long epoch,
        Optional<Safeguards.Persistence> primaryFiles,
        Optional<StreamOffset> required,
        SortedMap<NodeId, StreamOffset> ceilings,
        List<NodeId> diverged) {

    public static final DataBounds NONE =
            new DataBounds(0, Optional.empty(), Optional.empty(), new TreeMap<>(), List.of());

    /** A broken replication link normally reconnects within a second. */
    public static final long MAX_LAG_MILLIS = 3000;

    public DataBounds {
        ceilings = Collections.unmodifiableSortedMap(new TreeMap<>(ceilings));
        diverged = diverged.stream().sorted().toList();
    }

    public DataBounds withRequired(StreamOffset end) {
        return new DataBounds(epoch, primaryFiles, Optional.of(end), ceilings, diverged);
    }
}
