package io.slotkeeper.core.safety;

/**
 * The permission for one action. Only the {@link Gate} creates permits, and the command for the action needs one.
 *
 * @param <F> the facts of the action
 */
public final class Permit<F extends Facts> {

    private final F facts;
    private final Proof proof;

    Permit(F facts, Proof proof) {
        this.facts = facts;
        this.proof = proof;
    }

    public F facts() {
        return facts;
    }

    public Proof proof() {
        return proof;
    }

    @Override
    public String toString() {
        return proof.name();
    }
}
