package io.slotkeeper.simulation.scenario;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;

/** Turns the scenario of a seed into one for confirmed writes. It draws from a random source of its own. */
final class ConfirmedScenarios {
    private static final int SPREAD = 1 << 20;
    private static final long SALT = 0x5eed_c0f1L;
    private static final long SINGLE_FAULT_MILLIS = 30_000;

    /** Neither changes outside Slotkeeper nor released groups are part of the promise. */
    private static final Set<FaultKind> NOT_PROMISED = EnumSet.of(FaultKind.MOVE_BY_HAND, FaultKind.RELEASE);

    private static final List<FaultKind> OF_PRIMARY = List.of(
            FaultKind.PRIMARY_CRASH,
            FaultKind.PRIMARY_RESTART,
            FaultKind.PRIMARY_EMPTIED,
            FaultKind.PRIMARY_RESTORED,
            FaultKind.PRIMARY_STOPPED,
            FaultKind.PRIMARY_ISOLATED);

    private static final List<FaultKind> OF_REPLICA = List.of(
            FaultKind.REPLICA_SLOW, FaultKind.REPLICA_STALLED, FaultKind.REPLICA_CUT_OFF, FaultKind.REPLICA_DOWN);

    private ConfirmedScenarios() {}

    static Scenario of(Scenario base) {
        Random random = new Random(new SplittableRandom(base.seed() ^ SALT).nextLong());
        ConfirmedSetup confirmed = ConfirmedSetup.draw(random);
        // These runs are long, so they have a second shard or more than one coordinator only as often as needed.
        boolean moves =
                base.faults().stream().anyMatch(fault -> FaultKind.resharding().contains(fault.kind()));
        Setup setup = base.setup()
                .withStrict(false)
                .withSize(
                        moves || random.nextInt(8) == 0 ? base.setup().shards() : 1,
                        List.of(1, 2, 2, 3).get(random.nextInt(4)),
                        base.setup().coordinators() == 3 ? 3 : 1 + 2 * random.nextInt(2));
        List<Fault> faults = new ArrayList<>();
        if (confirmed.singleFault()) {
            setup = setup.with(setup.impairments().withoutLoss().withoutDelays());
            faults.add(fault(random.nextInt(1000), pick(OF_PRIMARY, random), SINGLE_FAULT_MILLIS, random));
        } else {
            addStretched(base, faults, random);
            for (int i = List.of(0, 1, 1, 1, 2).get(random.nextInt(5)); i > 0; i--) {
                addLagAndFailover(faults, random);
            }
            int endMillis =
                    (int) faults.stream().mapToLong(Fault::atMillis).max().orElse(0);
            for (int i = random.nextInt(3); i > 0; i--) {
                faults.add(fault(
                        random.nextInt(endMillis + 1),
                        pick(FaultKind.replicas(), random),
                        random.nextInt(4000),
                        random));
            }
            addRestartOrLostHost(faults, random, endMillis);
        }
        faults.sort(Comparator.comparingLong(Fault::atMillis));
        return new Scenario(
                base.seed(),
                setup,
                faults,
                base.groups().map(groups -> new GroupSetup(groups.configFiles(), false)),
                Optional.of(confirmed));
    }

    /** Slows the faults down, because the in-sync set changes over seconds. Most runs keep only some of them, so that their shards can fail over. */
    private static void addStretched(Scenario base, List<Fault> faults, Random random) {
        int stretch = 1 + random.nextInt(3);
        boolean all = random.nextInt(4) == 0;
        for (Fault fault : base.faults()) {
            boolean kept =
                    all || random.nextInt(4) == 0 || FaultKind.resharding().contains(fault.kind());
            if (kept && !NOT_PROMISED.contains(fault.kind())) {
                faults.add(new Fault(
                        fault.atMillis() * stretch,
                        fault.kind(),
                        fault.first(),
                        fault.second(),
                        fault.durationMillis() * stretch));
            }
        }
    }

    /** Adds the case that defeats simple rules: replicas fall behind in turn, and then the primary fails. */
    private static void addLagAndFailover(List<Fault> faults, Random random) {
        int shard = random.nextInt(2);
        int replica = random.nextInt(SPREAD);
        long at = random.nextInt(2000);
        for (int i = 1 + random.nextInt(2); i > 0; i--) {
            long millis = 1000L + random.nextInt(2500);
            faults.add(new Fault(at, pick(OF_REPLICA, random), shard, replica++, millis));
            at += i > 1 ? millis + random.nextInt(3000) : random.nextInt(1500);
        }
        if (random.nextBoolean()) {
            faults.add(new Fault(at, pick(FaultKind.replicas(), random), shard, replica, random.nextInt(4000)));
        }
        faults.add(new Fault(
                at + random.nextInt(50),
                pick(OF_PRIMARY, random),
                shard,
                random.nextInt(SPREAD),
                random.nextInt(8000)));
    }

    private static void addRestartOrLostHost(List<Fault> faults, Random random, int endMillis) {
        long at = random.nextInt(endMillis + 3000);
        if (random.nextInt(3) == 0) {
            faults.add(fault(0, FaultKind.FSYNC_ALWAYS, 0, random));
        }
        if (random.nextInt(4) == 0) {
            faults.add(fault(at, pick(FaultKind.restarts(), random), random.nextInt(3000), random));
        } else if (random.nextInt(5) == 0) {
            // The host returns at about the time when the other replica stalls and the primary fails.
            int replica = random.nextInt(SPREAD);
            long millis = 3L * (2500 + random.nextInt(1000)) + 2;
            long back = at + millis;
            faults.add(new Fault(at, FaultKind.REPLICA_CUT_OFF, 0, replica, millis));
            faults.add(new Fault(back - random.nextInt(500), FaultKind.REPLICA_STALLED, 0, replica + 1, 3000));
            faults.add(
                    new Fault(back - 300 + random.nextInt(1000), pick(OF_PRIMARY, random), 0, 0, random.nextInt(4000)));
        }
    }

    private static Fault fault(long atMillis, FaultKind kind, long millis, Random random) {
        return new Fault(atMillis, kind, random.nextInt(SPREAD), random.nextInt(SPREAD), millis);
    }

    private static FaultKind pick(List<FaultKind> kinds, Random random) {
        return kinds.get(random.nextInt(kinds.size()));
    }
}
