package io.slotkeeper.coordinator.consensus;

/** Signals that a proposal may or may not be committed, now or later. Read the state again before retrying. */
public final class UncertainProposalException extends RuntimeException {
    public UncertainProposalException(String message, Throwable cause) {
        super(message, cause);
    }
}
