package io.slotkeeper.core.plan;

import static io.slotkeeper.proptest.Generators.ints;
import static io.slotkeeper.proptest.Generators.longs;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.plan.MemoryBalance.OversizedSlot;
import io.slotkeeper.core.plan.MemoryBalance.ShardChange;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.proptest.Input;
import io.slotkeeper.proptest.Property;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MemoryPlannerTest {
    private static final long MB = 1_000_000;

    private final long[] bytes = new long[KeySlot.SLOTS];
    private final Map<String, Double> weights = new HashMap<>();
    private final Map<String, Long> memoryLeft = new HashMap<>();
    private Ownership current = even(3);
    private SlotSet pinned = SlotSet.empty();

    @Test
    void anEmptyClusterStaysAsItIs() {
        assertThat(plan().moves().moves()).isEmpty();
    }

    @Test
    void differencesWithinTheToleranceMoveNothing() {
        fill(104, 100, 96);

        assertThat(plan().moves().moves()).isEmpty();
    }

    @Test
    void onlyTheSurplusMovesAndInFewRanges() {
        fill(160, 70, 70);

        MemoryPlanner.Plan plan = plan();

        assertSizes(plan, 100, 100, 100);
        assertThat(plan.balance().bytesToMove()).isCloseTo(60 * MB, within(MB));
        assertThat(Ownerships.fragments(Ownerships.after(current, plan.moves())))
                .isEqualTo(4);
        assertThat(plan.balance().oversizedSlots()).isEmpty();
    }

    @Test
    void largeSlotsMoveInsteadOfManySmallOnes() {
        fill(30, 30, 30);
        Arrays.fill(bytes, 100, 106, 20 * MB);

        MemoryPlanner.Plan plan = plan();

        assertSizes(plan, 70, 70, 70);
        assertThat(plan.moves().slots()).isEqualTo(4);
    }

    @Test
    void aSlotAboveTheShareStaysAndIsNamed() {
        fill(20, 20, 20);
        bytes[77] = 100 * MB;

        MemoryPlanner.Plan plan = plan();

        assertSizes(plan, 100, 30, 30);
        assertThat(plan.balance().oversizedSlots()).containsExactly(new OversizedSlot(77, "s1", 100 * MB));
    }

    @Test
    void twoSlotsAboveTheShareAreSeparatedByMovingTheSmallerOne() {
        fill(7, 7, 7);
        bytes[1] = 45 * MB;
        bytes[2] = 40 * MB;

        MemoryPlanner.Plan plan = plan();

        assertThat(plan.balance().shards().stream()
                        .map(shard -> Math.round(shard.bytesAfter() / 1e6))
                        .sorted())
                .containsExactly(21L, 40L, 45L);
        assertThat(Ownerships.after(current, plan.moves()).slots("s1").contains(1))
                .isTrue();
        assertThat(plan.balance().oversizedSlots())
                .extracting(OversizedSlot::slot)
                .containsExactly(1, 2);
    }

    @Test
    void pinnedSlotsStay() {
        fill(30, 30, 30);
        Arrays.fill(bytes, 100, 103, 10 * MB);
        pinned = SlotSet.parse("100-102");

        MemoryPlanner.Plan plan = plan();

        assertSizes(plan, 40, 40, 40);
        assertThat(plan.moves().moves()).noneMatch(move -> move.slots().intersects(pinned));
    }

    @Test
    void weightsSetTheShares() {
        fill(100, 100, 100);
        weights.putAll(Map.of("s1", 2.0, "s3", 0.0));

        MemoryPlanner.Plan plan = plan();

        assertSizes(plan, 200, 100, 0);
        assertThat(plan.balance().shards().get(2).slotsAfter()).isZero();
    }

    @Test
    void aDrainedShardGetsSlotsOnlyIfItIsGivenAWeight() {
        SlotMap map = SlotMap.of(1, List.of(shard(1, SlotSet.all()), shard(2, SlotSet.empty())), List.of());

        assertThat(MemoryPlanner.weights(map, Map.of()).of("s2")).isZero();
        assertThat(MemoryPlanner.weights(map, Map.of("s2", 1.0)).of("s2")).isOne();
    }

    @Test
    void aTargetReceivesOnlyWhatFitsIntoItsMemory() {
        fill(160, 70, 70);
        memoryLeft.put("s2", 10 * MB);

        MemoryPlanner.Plan plan = plan();

        assertSizes(plan, 110, 80, 110);
        assertThat(plan.balance().shards())
                .filteredOn(ShardChange::limitedByMaxmemory)
                .extracting(ShardChange::shard, shard -> shard.bytesAfter() - shard.bytesBefore() <= 10 * MB)
                .containsExactly(tuple("s2", true));
    }

    @Test
    void aShardIsNotDrainedIfItsSlotsDoNotFit() {
        fill(100, 100, 100);
        weights.put("s3", 0.0);
        memoryLeft.putAll(Map.of("s1", 40 * MB, "s2", 40 * MB));

        assertThatThrownBy(this::plan)
                .isInstanceOfSatisfying(
                        PlanRefusedException.class,
                        e -> assertThat(e.refusal()).isEqualTo(PlanRefusal.NOT_ENOUGH_MEMORY));
    }

    @Test
    void smallSlotsAreBalancedWithinTheTolerance() {
        Property.check(20, input -> {
            drawCluster(input, 0);

            MemoryBalance balance = plan().balance();

            double perWeight = Arrays.stream(bytes).sum()
                    / weights.values().stream().mapToDouble(weight -> weight).sum();
            assertThat(balance.shards())
                    .allSatisfy(shard -> assertThat((double) shard.bytesAfter())
                            .isCloseTo(perWeight * shard.weight(), within(1.2 * balance.toleranceBytes())));
        });
    }

    @Test
    void aSecondRunMovesNothingIfAllSlotsAreSmall() {
        Property.check(20, input -> {
            drawCluster(input, 0);

            current = Ownerships.after(current, plan().moves());

            assertThat(plan().moves().moves()).isEmpty();
        });
    }

    /** The seeds are fixed, because the limits hold back the first plan in rare cases. */
    @Test
    void aSecondRunMovesNothingAfterOneShardHasGivenAwayLargeSlots() {
        for (int seed = 0; seed < 40; seed++) {
            Random random = new Random(seed);
            current = even(3);
            long others = 1L + random.nextInt(100);
            fill(others, others, others);
            for (int i = 1 + random.nextInt(12); i > 0; i--) {
                bytes[random.nextInt(5000)] = (1 + random.nextInt(100)) * MB;
            }

            current = Ownerships.after(current, plan().moves());

            assertThat(plan().moves().moves()).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    void noShardExceedsItsLimitOrTheFullestShardInAnyOrderOfMoves() {
        Property.check(30, input -> {
            Random random = drawCluster(input, input.draw("large slots", ints(0, 30)));
            weights.keySet().forEach(shard -> memoryLeft.put(shard, random.nextInt(300) * MB));

            MemoryPlanner.Plan plan = plan();

            assertThat(plan).isEqualTo(plan());
            double peak = plan.balance().shards().stream()
                    .mapToDouble(shard -> shard.bytesBefore() / shard.weight())
                    .max()
                    .orElseThrow();
            for (ShardChange shard : plan.balance().shards()) {
                long incoming = plan.moves().moves().stream()
                        .filter(move -> move.to().equals(shard.shard()))
                        .mapToLong(move -> sizes().bytes(move.slots()))
                        .sum();
                assertThat(incoming).isLessThanOrEqualTo(memoryLeft.get(shard.shard()));
                assertThat((shard.bytesBefore() + incoming) / shard.weight()).isLessThanOrEqualTo(peak);
                assertThat(shard.slotsAfter()).isPositive();
            }
        });
    }

    private Random drawCluster(Input input, int largeSlots) {
        Random random = new Random(input.draw("seed", longs()));
        current = even(input.draw("shards", ints(1, 12)));
        weights.clear();
        memoryLeft.clear();
        current.shards().forEach((shard, slots) -> {
            weights.put(shard, random.nextInt(4) == 0 ? 2.0 : 1.0);
            int most = 1000 + random.nextInt(100_000);
            slots.stream().forEach(slot -> bytes[slot] = 1L + random.nextInt(most));
        });
        for (int i = 0; i < largeSlots; i++) {
            bytes[random.nextInt(KeySlot.SLOTS / (1 + random.nextInt(4)))] = MB << random.nextInt(9);
        }
        return random;
    }

    private MemoryPlanner.Plan plan() {
        return MemoryPlanner.plan(
                current, ShardWeights.of(current.shards().keySet(), weights), sizes(), memoryLeft, pinned);
    }

    private SlotSizes sizes() {
        return new SlotSizes(slot -> bytes[slot], slot -> 100);
    }

    private void fill(long... megabytes) {
        for (int i = 0; i < megabytes.length; i++) {
            SlotSet slots = current.slots("s" + (i + 1));
            long each = megabytes[i] * MB / slots.size();
            slots.stream().forEach(slot -> bytes[slot] = each);
        }
    }

    private static void assertSizes(MemoryPlanner.Plan plan, long... megabytes) {
        assertThat(plan.balance().shards().stream()
                        .mapToLong(shard -> Math.round(shard.bytesAfter() / 1e6))
                        .toArray())
                .containsExactly(megabytes);
    }

    private static Ownership even(int shards) {
        Map<String, SlotSet> owned = new HashMap<>();
        for (int i = 0; i < shards; i++) {
            int end = (i + 1) * KeySlot.SLOTS / shards;
            owned.put("s" + (i + 1), SlotSet.of(new SlotRange(i * KeySlot.SLOTS / shards, end - 1)));
        }
        return Ownership.of(owned);
    }

    private static Shard shard(int number, SlotSet slots) {
        return new Shard("s" + number, 1, slots, ShardState.ACTIVE, Samples.node(number), List.of());
    }
}
