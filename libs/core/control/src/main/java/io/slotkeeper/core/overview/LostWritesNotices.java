package io.slotkeeper.core.overview;

import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.protocol.LostWrites;
import io.slotkeeper.core.protocol.NodeCondition;
import java.util.List;
import java.util.OptionalInt;

/** The sentences of the status about lost writes. They are not warnings, because the shards are healthy. */
record LostWritesNotices(ClusterModel context) {

    /** Returns the sentences, each after a space. */
    String text() {
        return unreviewed() + smallBacklog();
    }

    private String unreviewed() {
        List<LostWrites> open = context.lostWrites().keySet().stream()
                .filter(saved -> !saved.reviewed())
                .toList();
        return open.isEmpty()
                ? ""
                : " " + open.get(open.size() - 1).describe() + " See `slotkeeper lost-writes list`"
                        + (open.size() > 1 ? " for all " + open.size() + " unreviewed records." : ".");
    }

    private String smallBacklog() {
        OptionalInt megabytes = context.state().map().shards().stream()
                .filter(shard -> !shard.replicas().isEmpty() && context.isManaging(shard))
                .flatMap(shard -> context.view(shard).primary().condition().stream())
                .filter(NodeCondition::savesLostWrites)
                .flatMapToInt(condition -> condition.advisedBacklogMegabytes().stream())
                .max();
        return megabytes.isEmpty()
                ? ""
                : " At this write rate, the backlog is too small to save the writes that a failover loses. Run `slotkeeper settings set"
                        + " repl-backlog-size " + megabytes.getAsInt() + "mb`.";
    }
}
