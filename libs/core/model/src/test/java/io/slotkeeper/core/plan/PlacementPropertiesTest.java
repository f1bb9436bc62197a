package io.slotkeeper.core.plan;

import static io.slotkeeper.proptest.Generators.enums;
import static io.slotkeeper.proptest.Generators.ints;
import static io.slotkeeper.proptest.Generators.lists;
import static io.slotkeeper.proptest.Generators.oneOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.proptest.Input;
import io.slotkeeper.proptest.Property;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the properties that hold for any ownership and any weights. */
class PlacementPropertiesTest {

    @Test
    void plansPreserveAllSlotsAndAreDeterministic() {
        Property.check(200, input -> {
            int[] owners = drawOwners(input, "owners");
            List<Double> weights = drawWeights(input);
            Placement placement = input.draw("placement", enums(Placement.class));
            Ownership current = ownership(owners, weights.size());
            ShardWeights shardWeights = weights(weights);
            Ownership desired = placement.place(current, shardWeights);
            MovePlan plan = MovePlan.between(current, desired);

            assertThat(desired.covered()).isEqualTo(current.covered());
            assertThat(Ownerships.after(current, plan)).isEqualTo(desired);
            assertThat(plan.slots()).isEqualTo((int) current.covered().stream()
                    .filter(slot -> current.shards().keySet().stream()
                            .anyMatch(s -> current.slots(s).contains(slot)
                                    && !desired.slots(s).contains(slot)))
                    .count());
            assertThat(placement.place(ownership(owners, weights.size()), weights(weights)))
                    .isEqualTo(desired);
        });
    }

    @Test
    void countsAreProportionalAndOffByAtMostOne() {
        Property.check(200, input -> {
            int[] owners = drawOwners(input, "owners");
            List<Double> weights = drawWeights(input);
            Ownership desired = Placement.BALANCED.place(ownership(owners, weights.size()), weights(weights));
            BigDecimal sum = weights.stream().map(BigDecimal::valueOf).reduce(BigDecimal.ZERO, BigDecimal::add);

            for (int i = 0; i < weights.size(); i++) {
                BigDecimal exact = BigDecimal.valueOf(weights.get(i))
                        .multiply(BigDecimal.valueOf(owners.length))
                        .divide(sum, MathContext.DECIMAL128);
                assertThat(BigDecimal.valueOf(desired.slots(id(i)).size())
                                .subtract(exact)
                                .abs())
                        .as("slots of %s, exactly %s", id(i), exact)
                        .isLessThan(BigDecimal.ONE);
            }
        });
    }

    /** Tries all equally balanced ownerships, and checks that none of them needs fewer moves. */
    @Test
    void balancedPlacementMovesTheFewestSlots() {
        Property.check(300, input -> {
            List<Integer> owners = input.draw("owners", lists(ints(0, 2), 0, 7));
            List<Integer> weights = input.draw("weights", lists(ints(0, 3), 3, 3));
            if (weights.stream().allMatch(w -> w == 0)) {
                return;
            }
            int[] now = owners.stream().mapToInt(Integer::intValue).toArray();
            List<Double> shares = weights.stream().map(Integer::doubleValue).toList();
            Ownership current = ownership(now, 3);
            Ownership desired = Placement.BALANCED.place(current, weights(shares));

            assertThat(MovePlan.between(current, desired).slots()).isEqualTo(fewestMoves(now, weights));
        });
    }

    private static int fewestMoves(int[] now, List<Integer> weights) {
        int fewest = Integer.MAX_VALUE;
        int total = weights.stream().mapToInt(Integer::intValue).sum();
        for (int code = 0; code < Math.pow(3, now.length); code++) {
            int[] counts = new int[3];
            int moves = 0;
            int rest = code;
            for (int owner : now) {
                counts[rest % 3]++;
                moves += rest % 3 == owner ? 0 : 1;
                rest /= 3;
            }
            boolean even = IntStream.range(0, 3)
                    .allMatch(i -> Math.abs(counts[i] * total - now.length * weights.get(i)) < total);
            fewest = even ? Math.min(fewest, moves) : fewest;
        }
        return fewest;
    }

    @Test
    void noShardOfTheRingHasMoreThanTheBound() {
        Property.check(200, input -> {
            int[] owners = drawOwners(input, "owners");
            List<Double> weights = drawWeights(input);
            Ownership desired = Placement.RING.place(ownership(owners, weights.size()), weights(weights));
            double sum = weights.stream().mapToDouble(Double::doubleValue).sum();

            for (int i = 0; i < weights.size(); i++) {
                assertThat(desired.slots(id(i)).size()).isLessThanOrEqualTo((int)
                        Math.ceil(RingPlacement.LOAD_BOUND * owners.length * (weights.get(i) / sum)));
            }
        });
    }

    @Test
    void theRingDoesNotDependOnThePreviousOwnership() {
        Property.check(100, input -> {
            int[] owners = drawOwners(input, "owners");
            int[] others = drawOwners(input, "others");
            List<Double> weights = drawWeights(input);
            int slots = Math.min(owners.length, others.length);
            int[] a = Arrays.copyOf(owners, slots);
            int[] b = Arrays.copyOf(others, slots);

            assertThat(Placement.RING.place(ownership(a, weights.size()), weights(weights)))
                    .isEqualTo(Placement.RING.place(ownership(b, weights.size()), weights(weights)));
        });
    }

    @Test
    void drainMovesTheDrainedSlotsAndNoOthers() {
        Property.check(200, input -> {
            int[] owners = drawOwners(input, "owners");
            int drained = input.draw("drained", ints(0, 3));
            Placement placement = input.draw("placement", enums(Placement.class));
            Ownership current = ownership(owners, 4);
            Ownership desired = placement.drain(
                    current, id(drained), ShardWeights.of(current.shards().keySet(), Map.of()));
            MovePlan plan = MovePlan.between(current, desired);

            assertThat(desired.slots(id(drained)).isEmpty()).isTrue();
            assertThat(plan.moves()).allMatch(move -> move.from().equals(id(drained)));
            assertThat(plan.slots()).isEqualTo(current.slots(id(drained)).size());
        });
    }

    @Test
    void mergeLeavesOneRangeForEveryShard() {
        Property.check(100, input -> {
            int[] owners = drawOwners(input, "owners");
            Ownership current = ownership(owners, 4);
            Ownership merged = Placement.merge(current);

            assertThat(merged.covered()).isEqualTo(current.covered());
            merged.shards().forEach((shard, slots) -> {
                assertThat(slots.size()).isEqualTo(current.slots(shard).size());
                assertThat(slots.ranges()).hasSizeLessThanOrEqualTo(1);
            });
        });
    }

    /** Generates the owning shard of each slot from slot 0 on, often in long runs. */
    private static int[] drawOwners(Input input, String name) {
        List<Integer> runs = input.draw(name + " (one per run)", lists(ints(0, 15), 1, 12));
        int length = input.draw(name + " (run length)", oneOf(List.of(1, 1, 7, 300, 1000)));
        return runs.stream()
                .flatMapToInt(owner -> IntStream.generate(() -> owner).limit(length))
                .toArray();
    }

    private static List<Double> drawWeights(Input input) {
        List<Double> choices = List.of(0.0, 0.1, 0.3, 1.0, 1.0, 1.0, 2.5, 10.0, 63.999);
        List<Double> weights = input.draw("weights", lists(oneOf(choices), 1, 8));
        input.assume(weights.stream().anyMatch(w -> w > 0));
        return weights;
    }

    private static String id(int i) {
        return "s" + (i + 1);
    }

    private static Ownership ownership(int[] owners, int shards) {
        Map<String, SlotSet> slots = new HashMap<>();
        for (int i = 0; i < shards; i++) {
            int shard = i;
            slots.put(
                    id(i), SlotSet.ofSlots(IntStream.range(0, owners.length).filter(s -> owners[s] % shards == shard)));
        }
        return Ownership.of(slots);
    }

    private static ShardWeights weights(List<Double> weights) {
        List<String> shards = new ArrayList<>();
        Map<String, Double> given = new HashMap<>();
        for (int i = 0; i < weights.size(); i++) {
            shards.add(id(i));
            given.put(id(i), weights.get(i));
        }
        return ShardWeights.of(shards, given);
    }
}
