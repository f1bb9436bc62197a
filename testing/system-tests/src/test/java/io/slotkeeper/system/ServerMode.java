package io.slotkeeper.system;

import io.slotkeeper.testkit.Ack;
import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.WriteLoadOptions;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import redis.clients.jedis.HostAndPort;

/** The loads and checks of a {@link SystemCluster} that differ between a cluster and groups. No method waits. */
interface ServerMode {
    /** Returns loads that together write to all shards, at the rate of two writers with this pause. */
    List<WriteLoadOptions> loadsOnAllShards(Duration pause);

    /** Returns a load that writes to one shard, through the given nodes. */
    WriteLoadOptions loadOn(String shard, List<HostAndPort> nodes);

    /** Returns the nodes that a client of the shard knows. */
    List<HostAndPort> seeds(String shard);

    /** Selects the writes that went to a shard. */
    Predicate<Ack> writesOf(String shard);

    /** Reads the writes of these loads back from the current primaries. */
    HistoryChecker.Report check(History history);

    /** Checks that the nodes of two agents hold the same keys and values. */
    void assertSameData(String primary, String replica);

    /** Checks that the nodes themselves report a complete and healthy topology. */
    void assertNodesAgree();
}
