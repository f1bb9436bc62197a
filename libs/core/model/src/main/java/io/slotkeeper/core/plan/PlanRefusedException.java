package io.slotkeeper.core.plan;

/**
 * Thrown when no plan is possible for the input; nothing was changed. The message names the input, the violated rule
 * and the remedy.
 */
public final class PlanRefusedException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private final PlanRefusal refusal;

    public PlanRefusedException(PlanRefusal refusal, String text) {
        super(text);
        this.refusal = refusal;
    }

    /** Returns the stable reason code. */
    public PlanRefusal refusal() {
        return refusal;
    }
}
