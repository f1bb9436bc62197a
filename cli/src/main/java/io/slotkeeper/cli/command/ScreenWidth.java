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
    private static final int DEFAULT_COLUMNS = 80;

    private static final long CACHE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private int columns;
    private long queriedNanos;

    @Override
    public int getAsInt() {
        if (columns == 0 || System.nanoTime() - queriedNanos > CACHE_NANOS) {
            columns = queryWidth();
            queriedNanos = System.nanoTime();
        }
        return columns;
    }

    private static int queryWidth() {
        return TerminalBuilder.builder().getProviders(null, new IllegalStateException("no terminal")).stream()
                .mapToInt(provider -> provider.systemStreamWidth(SystemStream.Output))
                .filter(width -> width > 0)
                .findFirst()
                .orElse(DEFAULT_COLUMNS);
    }
}
