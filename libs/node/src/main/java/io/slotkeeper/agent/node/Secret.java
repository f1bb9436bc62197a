package io.slotkeeper.agent.node;

import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** A password that may change. {@link #toString()} returns {@code ***}, so the value is never printed. Thread-safe. */
public final class Secret {
    private final Supplier<String> source;
    private volatile String value;

    private Secret(String value, Supplier<String> source) {
        this.value = value;
        this.source = source;
    }

    /** Wraps a fixed value, which may come from the environment but never from the command line. */
    public static Secret of(String value) {
        Objects.requireNonNull(value);
        return new Secret(value, () -> value);
    }

    /**
     * Returns a secret whose value {@link #readIfChanged()} can read again.
     *
     * @param source returns the current value; may block, and may throw if there is no value
     */
    public static Secret from(Supplier<String> source) {
        return new Secret(source.get(), source);
    }

    /**
     * Reads the source again without changing this secret. Blocks, and propagates any exception from the source.
     *
     * @return the source's value, if it differs from this secret
     */
    public Optional<Secret> readIfChanged() {
        return Optional.of(of(source.get())).filter(now -> !now.equals(this));
    }

    /** Replaces this secret's value with the given one. */
    public void update(Secret replacement) {
        value = replacement.value;
    }

    /** Returns the plain value. Use it only to send the password. */
    public String reveal() {
        return value;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Secret that && value.equals(that.value);
    }

    @Override
    public int hashCode() {
        return value.hashCode();
    }

    @Override
    public String toString() {
        return "***";
    }
}
