package io.slotkeeper.agent;

import io.slotkeeper.core.codec.SavedText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** A password, which may change. Nothing prints it: {@link #toString()} is {@code ***}. Safe for any thread. */
public final class Secret {
    private final Supplier<String> source;
    private volatile String value;

    private Secret(String value, Supplier<String> source) {
        this.value = value;
        this.source = source;
    }

    /** Wraps a value, which may come from the environment but never from the command line. */
    public static Secret of(String value) {
        Objects.requireNonNull(value);
        return new Secret(value, () -> value);
    }

    /**
     * A value that is asked for again by {@link #successor()}.
     *
     * @param source says the present value; may block, and throw when there is none
     */
    public static Secret from(Supplier<String> source) {
        return new Secret(source.get(), source);
    }

    /**
     * Asks the source again; what it throws is passed on. The value stays. Blocks.
     *
     * @return what the source says, when that is another value
     */
    Optional<Secret> successor() {
        return Optional.of(of(source.get())).filter(now -> !now.equals(this));
    }

    /** Has the value of the other one from now on. */
    void become(Secret successor) {
        value = successor.value;
    }

    /**
     * Reads a file without its last line break. Blocks.
     *
     * @throws IllegalArgumentException if the file is empty
     * @throws UncheckedIOException if it cannot be read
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

    /** The value itself, for the one place that sends it. */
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
