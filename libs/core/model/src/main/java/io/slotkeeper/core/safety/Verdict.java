package io.slotkeeper.core.safety;

import java.util.Optional;

/**
 * The answer of the {@link Gate}. Exactly one component is present.
 *
 * @param <F> the facts of the action
 */
public record Verdict<F extends Facts>(Optional<Permit<F>> permit, Optional<WaitReason> waitReason) {

    static <F extends Facts> Verdict<F> permit(Subject subject, F facts, Proof proof) {
        return new Verdict<>(Optional.of(new Permit<>(subject, facts, proof)), Optional.empty());
    }

    static <F extends Facts> Verdict<F> waitFor(WaitReason reason) {
        return new Verdict<>(Optional.empty(), Optional.of(reason));
    }

    public boolean isPermitted() {
        return permit.isPresent();
    }
}
