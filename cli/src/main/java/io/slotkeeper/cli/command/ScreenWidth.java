package io.slotkeeper.cli.command;

import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.jline.terminal.TerminalBuilder;
import org.jline.terminal.spi.SystemStream;

/**
 * Supplies the terminal width in columns. The width can change at any time, but querying it starts a process on some
 * JDKs, so the result is cached for a few seconds. This class does not open the terminal, because that would take
 * signals and keystrokes away from the command.
 */
final class ScreenWidth implements IntSupplier {
    /** Used when the terminal does not report its width. */
    private static final int USUAL = 80;

    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(5);

    private int columns;
    private long askedNanos;

    @Override
    public int getAsInt() {
        if (columns == 0 || System.nanoTime() - askedNanos > VALID_NANOS) {
            columns = ask();
            askedNanos = System.nanoTime();
        }
        return columns;
    }

    private static int ask() {
        return TerminalBuilder.builder().getProviders(null, new IllegalStateException("no terminal")).stream()
                .mapToInt(provider -> provider.systemStreamWidth(SystemStream.Output))
                .filter(width -> width > 0)
                .findFirst()
                .orElse(USUAL);
    }
}
