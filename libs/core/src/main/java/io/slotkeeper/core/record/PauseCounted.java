package io.slotkeeper.core.record;

/**
 * How much of a maintenance pause is left: where the next leader goes on counting. No wall clock is asked.
 *
 * @param shard shard id; {@link Maintenance#CLUSTER} for all
 * @param leftMillis what is left
 */
public record PauseCounted(String shard, long leftMillis) implements SlotMapRecord {

    @Override
    public String subject() {
        return "count " + shard;
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        Maintenance.Pause pause = state.maintenance().pauses().get(shard);
        return ApplyOutcome.unpublished(
                pause == null
                        ? state
                        : state.withMaintenance(state.maintenance()
                                .withPause(shard, new Maintenance.Pause(leftMillis, pause.reason()))));
    }
}
