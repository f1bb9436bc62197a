package io.slotkeeper.simulation.scenario;

import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.simulation.redis.Release;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * The setup and faults of one simulated run. A seed determines the scenario, and the scenario with its seed determines
 * the run.
 *
 * @param seed the seed of all random choices during the run
 * @param faults sorted by time
 * @param groups present if the servers run without cluster mode
 * @param confirmed present under {@code write-safety confirmed}
 */
record Scenario(
        long seed, Setup setup, List<Fault> faults, Optional<GroupSetup> groups, Optional<ConfirmedSetup> confirmed) {
    private static final int SPREAD = 1 << 20;
    private static final int MAX_DURATION_MILLIS = 2500;
    private static final int STRICT_ONE_IN = 4;
    private static final int MAINTENANCE_ONE_IN = 5;
    private static final int RESHARDING_ONE_IN = 2;
    /** The first seed that may have a long lease. Tests refer to lower seeds, which must keep their behavior. */
    static final long FIRST_LONG_LEASE_SEED = 1_000_000;

    /** Coprime with the other periods of seeds, so that long leases meet all their combinations. */
    static final int LONG_LEASE_ONE_IN = 5;

    private static final int LONG_LEASE_MILLIS = 1000;
    private static final int FOREIGN_DATA_ONE_IN = 4;
    private static final int ABSENCES_ONE_IN = 4;
    private static final int MAX_MOVES = 5;
    private static final int MAX_DATA_FAULTS = 6;
    private static final int MAX_GROUP_FAULTS = 3;
    private static final List<Release> RELEASES = List.of(Release.REDIS_7_0, Release.REDIS_7_2, Release.VALKEY);

    Scenario {
        faults = List.copyOf(faults);
    }

    /** Creates a scenario in cluster mode. */
    Scenario(long seed, Setup setup, List<Fault> faults) {
        this(seed, setup, faults, Optional.empty(), Optional.empty());
    }

    /** Returns the same scenario for groups without cluster mode. Group faults replace the slot migrations. */
    Scenario standalone() {
        Random random = new Random(new SplittableRandom(~seed).nextLong());
        GroupSetup groupSetup = GroupSetup.draw(random);
        List<Fault> all = new ArrayList<>(faults);
        all.removeIf(fault -> FaultKind.resharding().contains(fault.kind()));
        long lastMillis = faults.get(faults.size() - 1).atMillis();
        if (random.nextBoolean()) {
            all.addAll(randomFaults(FaultKind.groups(), MAX_GROUP_FAULTS, random, lastMillis));
        }
        all.sort(Comparator.comparingLong(Fault::atMillis));
        return new Scenario(seed, setup, all, Optional.of(groupSetup), confirmed);
    }

    /**
     * Generates the scenario of a seed. Each scenario uses a random half of the fault kinds. This finds bugs that need
     * some faults and the absence of others ("Swarm Testing", Groce and others, 2012).
     */
    static Scenario of(long seed) {
        return of(seed, false);
    }

    /**
     * Generates the scenario of a seed.
     *
     * @param withDataFaults whether to add data faults
     */
    static Scenario of(long seed, boolean withDataFaults) {
        // The first value from Random is the same for thousands of consecutive seeds.
        Random random = new Random(new SplittableRandom(seed).nextLong());
        Setup setup = Setup.draw(random);
        List<FaultKind> all = FaultKind.general();
        List<FaultKind> kinds =
                all.stream().filter(kind -> random.nextBoolean()).collect(Collectors.toCollection(ArrayList::new));
        kinds.add(all.get(random.nextInt(all.size())));
        int count = 2 + random.nextInt(12);
        int spacing = 50 + random.nextInt(400);
        List<Fault> faults = new ArrayList<>();
        long at = 0;
        for (int i = 0; i < count; i++) {
            at += random.nextInt(4) == 0 ? random.nextInt(4 * spacing) : random.nextInt(spacing);
            FaultKind kind = kinds.get(random.nextInt(kinds.size()));
            faults.add(new Fault(
                    kind.isSetUpAtStart() ? 0 : at,
                    kind,
                    random.nextInt(SPREAD),
                    random.nextInt(SPREAD),
                    duration(random)));
        }
        // These values are drawn last, so that they do not change the earlier draws of any seed.
        boolean strict = random.nextInt(STRICT_ONE_IN) == 0;
        faults.addAll(maintenance(random, at));
        boolean saves = random.nextBoolean();
        if (setup.shards() > 1 && random.nextInt(RESHARDING_ONE_IN) == 0) {
            faults.addAll(randomFaults(FaultKind.resharding(), MAX_MOVES, random, at));
        }
        if (withDataFaults) {
            faults.addAll(randomFaults(FaultKind.data(), MAX_DATA_FAULTS, random, at));
        }
        Release release = RELEASES.get(random.nextInt(RELEASES.size()));
        if (withDataFaults && random.nextInt(FOREIGN_DATA_ONE_IN) == 0) {
            faults.addAll(randomFaults(FaultKind.foreignData(), 2, random, at));
        }
        if (withDataFaults && random.nextInt(ABSENCES_ONE_IN) == 0) {
            faults.addAll(randomFaults(FaultKind.absences(), 2, random, at));
        }
        faults.sort(Comparator.comparingLong(Fault::atMillis));
        return new Scenario(seed, setup.withStrict(strict).withSaves(saves).with(release), faults);
    }

    /** Generates maintenance requests. Each kind occurs in one of {@value #MAINTENANCE_ONE_IN} scenarios. */
    private static List<Fault> maintenance(Random random, long endMillis) {
        List<Fault> faults = new ArrayList<>();
        for (FaultKind kind : FaultKind.maintenance()) {
            if (random.nextInt(MAINTENANCE_ONE_IN) == 0) {
                long at = random.nextInt((int) endMillis + 1);
                faults.add(new Fault(at, kind, random.nextInt(SPREAD), random.nextInt(SPREAD), duration(random)));
            }
        }
        return faults;
    }

    private static List<Fault> randomFaults(List<FaultKind> kinds, int maxCount, Random random, long endMillis) {
        List<Fault> faults = new ArrayList<>();
        int count = 1 + random.nextInt(maxCount);
        for (int i = 0; i < count; i++) {
            long at = random.nextInt((int) endMillis + 1);
            FaultKind kind = kinds.get(random.nextInt(kinds.size()));
            faults.add(new Fault(
                    kind.isSetUpAtStart() ? 0 : at,
                    kind,
                    random.nextInt(SPREAD),
                    random.nextInt(SPREAD),
                    duration(random)));
        }
        return faults;
    }

    private static long duration(Random random) {
        return random.nextInt(3) == 0 ? random.nextInt(MAX_DURATION_MILLIS) : random.nextInt(300);
    }

    Scenario with(List<Fault> others) {
        return new Scenario(seed, setup, others, groups, confirmed);
    }

    Scenario with(Setup other) {
        return new Scenario(seed, other, faults, groups, confirmed);
    }

    /** Returns the coordinators' lease setting. */
    long leaseMillis() {
        return seed >= FIRST_LONG_LEASE_SEED && seed % LONG_LEASE_ONE_IN == 0
                ? LONG_LEASE_MILLIS
                : ControlOptions.DEFAULT_LEASE_MILLIS;
    }

    long endMillis() {
        return faults.stream()
                .mapToLong(f -> f.atMillis() + f.durationMillis())
                .max()
                .orElse(0);
    }

    @Override
    public String toString() {
        return "seed " + seed + ": " + setup + (leaseMillis() == LONG_LEASE_MILLIS ? "; long leases" : "")
                + groups.map(each -> "; " + each).orElse("")
                + confirmed.map(each -> "; overridden by " + each).orElse("") + "\n"
                + faults.stream().map(f -> "  " + f).collect(Collectors.joining("\n"));
    }
}
