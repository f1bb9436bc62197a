package io.slotkeeper.blackbox.plan;

/**
 * One planned fault.
 *
 * @param delayMillis the time since the previous fault, or since the start of a planned step
 * @param pick a non-negative number that chooses among equal candidates, such as the two replicas
 */
public record Injection(long delayMillis, Target target, Fault fault, int pick) {
    @Override
    public String toString() {
        String what = Names.of(target) + ":" + Names.of(fault.faultClass()) + ":" + Names.of(fault);
        return delayMillis == 0 ? what : "+" + delayMillis + "ms " + what;
    }
}
