package io.slotkeeper.simulation.scenario;

import io.slotkeeper.simulation.redis.Release;
import java.util.Locale;
import java.util.Random;

/**
 * The cluster and the background impairments of one simulated run.
 *
 * @param replicas the number of replicas per shard
 * @param coordinators 1, 3 or 5
 * @param promotePartitioned whether to fail over a primary that some replica can still reach
 * @param stepDownMicros how long a leader without a quorum continues before it steps down
 * @param strict whether writes need a replica while one exists ({@code write-safety strict})
 * @param saves whether migrations must save the data of the nodes
 * @param release the server release, unless a fault switches to an older one
 */
record Setup(
        int shards,
        int replicas,
        int coordinators,
        int zones,
        boolean promotePartitioned,
        Impairments impairments,
        long stepDownMicros,
        boolean strict,
        boolean saves,
        Release release) {

    /** Returns a random setup with Redis 7.0, lease-based write safety, and no saves. */
    static Setup draw(Random random) {
        return new Setup(
                1 + random.nextInt(2),
                1 + random.nextInt(2),
                1 + 2 * random.nextInt(3),
                1 + random.nextInt(3),
                random.nextBoolean(),
                Impairments.draw(random),
                random.nextBoolean() ? 500_000 : 3_000_000,
                false,
                false,
                Release.REDIS_7_0);
    }

    Setup withStrict(boolean other) {
        return new Setup(
                shards,
                replicas,
                coordinators,
                zones,
                promotePartitioned,
                impairments,
                stepDownMicros,
                other,
                saves,
                release);
    }

    Setup withSize(int otherShards, int otherReplicas, int otherCoordinators) {
        return new Setup(
                otherShards,
                otherReplicas,
                otherCoordinators,
                zones,
                promotePartitioned,
                impairments,
                stepDownMicros,
                strict,
                saves,
                release);
    }

    Setup withSaves(boolean other) {
        return new Setup(
                shards,
                replicas,
                coordinators,
                zones,
                promotePartitioned,
                impairments,
                stepDownMicros,
                strict,
                other,
                release);
    }

    Setup with(Release other) {
        return new Setup(
                shards,
                replicas,
                coordinators,
                zones,
                promotePartitioned,
                impairments,
                stepDownMicros,
                strict,
                saves,
                other);
    }

    Setup with(Impairments other) {
        return new Setup(
                shards,
                replicas,
                coordinators,
                zones,
                promotePartitioned,
                other,
                stepDownMicros,
                strict,
                saves,
                release);
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%s, %d shards with %d replicas, %d coordinators, %d zones, partitioned primaries are %s, write safety %s, migrated keys are %s; %s,"
                        + " a leader without a quorum steps down after %d ms",
                release,
                shards,
                replicas,
                coordinators,
                zones,
                promotePartitioned ? "replaced" : "kept",
                strict ? "strict" : "lease",
                saves ? "saved" : "not saved",
                impairments,
                stepDownMicros / 1000);
    }
}
