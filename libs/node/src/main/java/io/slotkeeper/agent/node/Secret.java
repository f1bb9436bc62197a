package io.slotkeeper.agent.node;

import io.slotkeeper.core.codec.SavedText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

    /**
     * Reads a secret from a file, dropping the final line break. Blocks.
     *
     * @throws IllegalArgumentException if the file is empty
     * @throws UncheckedIOException if the file cannot be read
     */
    public static Secret ofFile(Path file) {
        return from(() -> read(file));
    }

    private static String read(Path file) {
        try {
            String text = SavedText.decode(Files.readAllBytes(file)).replaceFirst("\\R\\z", "");
            if (text.isEmpty()) {
                throw new IllegalArgumentException("the password file " + file
                        + " is empty; write the password into it, or leave the setting out");
            }
            return text;
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "the password file " + file + " cannot be read; check that it exists and is readable", e);
        }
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
