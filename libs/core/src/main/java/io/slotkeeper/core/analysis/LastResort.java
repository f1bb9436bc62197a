package io.slotkeeper.core.analysis;

/** What people can do who know that the data of a shard will not come back. Pure. */
public final class LastResort {
    private LastResort() {}

    /** One sentence; of a shard that has slots. */
    public static String of(ShardView view) {
        String id = view.shard().id();
        String reassign = "`slotkeeper reassign " + id + "` gives ";
        return "If the data of its nodes is lost for good, "
                + (view.alone()
                        ? "`slotkeeper add-shard` forms another shard of new nodes, and then " + reassign
                                + "it all slots, without the keys."
                        : reassign + "its " + view.shard().slots().size()
                                + " slots to other shards, without the keys.");
    }
}
