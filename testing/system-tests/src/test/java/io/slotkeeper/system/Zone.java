package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.testkit.net.Host;
import java.util.List;
import java.util.stream.Stream;

/** One zone of a {@link SharedHosts} cluster: one coordinator, and half of the agents with their nodes. */
record Zone(SystemCluster cluster, List<String> coordinators, List<String> agents) {
    /** Switches the primaries of all shards into the zone of the first agent, and returns that zone. */
    static Zone withAllPrimaries(SystemCluster cluster) {
        Zone zone = new Zone(cluster, List.of("c1"), List.of("a1", "a3", "a5"));
        cluster.shards().forEach(zone::bringPrimary);
        Await.asserted(
                SystemCluster.SOON,
                () -> assertThat(cluster.rest().get("/v1/shards").findValues("silenceMillis"))
                        .as("lease timers")
                        .allMatch(millis -> millis.asLong() >= 0));
        return zone;
    }

    private void bringPrimary(String shard) {
        if (agents.contains(cluster.primary(shard))) {
            return;
        }
        Promote.bySwitchover(cluster.rest(), shard);
        Await.asserted(SystemCluster.SOON, () -> assertThat(agents).contains(cluster.primary(shard)));
    }

    List<Host> hosts() {
        return Stream.concat(coordinators.stream(), agents.stream())
                .map(cluster::host)
                .toList();
    }

    /**
     * Sends SIGKILL to every process in the zone. Returns the {@link System#nanoTime()} from before the first signal.
     */
    long kill() {
        long begin = System.nanoTime();
        agents.forEach(agent -> {
            cluster.agent(agent).terminateForcibly();
            cluster.server(agent).kill9();
        });
        coordinators.forEach(id -> cluster.coordinator(id).terminateForcibly());
        return begin;
    }
}
