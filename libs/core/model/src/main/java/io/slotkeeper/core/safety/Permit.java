package io.slotkeeper.core.safety;

/**
 * The permission for one action on one {@link Subject}. Only the {@link Gate} creates permits, and the command for the action needs one.
 *
 * @param <F> the facts of the action
 */
public final class Permit<F extends Facts> {
    private final Subject subject;
    private final F facts;
    private final Proof proof;

    Permit(Subject subject, F facts, Proof proof) {
        this.subject = subject;
        this.facts = facts;
        this.proof = proof;
    }

    public Subject subject() {
        return subject;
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
