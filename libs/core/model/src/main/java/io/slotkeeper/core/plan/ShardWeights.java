package io.slotkeeper.core.plan;

import io.slotkeeper.core.map.ShardIdOrder;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The relative share of the slots that each shard should own. A shard with weight 0 owns no slots.
 *
 * @param weights the weight of every shard in the plan. Each is 0 or more, and at least one is above 0
 */
public record ShardWeights(SortedMap<String, Double> weights) {
    public ShardWeights {
        SortedMap<String, Double> sorted = new TreeMap<>(ShardIdOrder.INSTANCE);
        sorted.putAll(weights);
        weights = Collections.unmodifiableSortedMap(sorted);
        weights.forEach(ShardWeights::check);
        if (weights.values().stream().allMatch(w -> w == 0)) {
            throw badWeight("all weights are 0, so no shard may own a slot; give one shard a weight above 0");
        }
    }

    /**
     * Returns the weights of the shards, using 1 where no weight is given.
     *
     * @throws PlanRefusedException if a weight is for an unknown shard, is negative or is not a number, or if all
     *     weights are 0
     */
    public static ShardWeights of(Collection<String> shards, Map<String, Double> given) {
        SortedMap<String, Double> weights = new TreeMap<>(ShardIdOrder.INSTANCE);
        shards.forEach(shard -> weights.put(shard, 1.0));
        new TreeMap<>(given).forEach((shard, weight) -> {
            if (weights.put(shard, weight) == null) {
                throw new PlanRefusedException(
                        PlanRefusal.UNKNOWN_SHARD,
                        "the weight " + weight + " is for shard '" + shard + "', which does not exist; shards are "
                                + String.join(", ", shards));
            }
        });
        return new ShardWeights(weights);
    }

    private static void check(String shard, double weight) {
        if (!(weight >= 0) || Double.isInfinite(weight)) {
            throw badWeight("the weight of shard " + shard + " is " + weight + "; a weight is a number of 0 or more");
        }
    }

    private static PlanRefusedException badWeight(String text) {
        return new PlanRefusedException(PlanRefusal.BAD_WEIGHT, text);
    }

    /** Returns the weight of a shard; 0 for an unknown shard. */
    public double of(String shard) {
        return weights.getOrDefault(shard, 0.0);
    }

    /**
     * A shard's exact share of the slots.
     *
     * @param whole the share, rounded down
     * @param remainder the numerator of the remaining fraction, whose denominator is the same for all shards; 0 if the share
     *     is a whole number
     */
    record Share(int whole, BigInteger remainder) {
        boolean isExact() {
            return remainder.signum() == 0;
        }
    }

    /**
     * Returns each shard's share of that many slots. It uses integer arithmetic, because floating point could round
     * 4096 down to 4095.
     */
    SortedMap<String, Share> shares(int slots) {
        int scale = weights.values().stream()
                .mapToInt(w -> Math.max(0, BigDecimal.valueOf(w).scale()))
                .max()
                .orElseThrow();
        BigInteger sum = weights.values().stream().map(w -> scaled(w, scale)).reduce(BigInteger.ZERO, BigInteger::add);
        SortedMap<String, Share> shares = new TreeMap<>(ShardIdOrder.INSTANCE);
        weights.forEach((shard, weight) -> {
            BigInteger[] divided =
                    scaled(weight, scale).multiply(BigInteger.valueOf(slots)).divideAndRemainder(sum);
            shares.put(shard, new Share(divided[0].intValueExact(), divided[1]));
        });
        return shares;
    }

    private static BigInteger scaled(double weight, int scale) {
        return BigDecimal.valueOf(weight).movePointRight(scale).toBigIntegerExact();
    }
}
