package io.slotkeeper.core.diagnosis;

/** Tells the operator how to recover when a shard's data is permanently lost. Pure. */
public final class DataLossAdvice {
    private DataLossAdvice() {}

    /** Returns the advice as one sentence. The shard must own slots. */
    public static String of(ShardView view) {
        String id = view.shard().id();
        if (view.shard().isStandalone()) {
            return "If the group's data is permanently lost, start its servers empty, then run `slotkeeper restore --group "
                    + id + "` with a backup.";
        }
        String reassign = "run `slotkeeper reassign " + id + "` to give ";
        return "If the shard's data is permanently lost, "
                + (view.isOnlyShard()
                        ? "form a shard from new nodes with `slotkeeper add-shard`, then " + reassign
                                + "it all slots, without the keys."
                        : reassign + "its " + view.shard().slots().size()
                                + " slots to other shards, without the keys.");
    }
}
