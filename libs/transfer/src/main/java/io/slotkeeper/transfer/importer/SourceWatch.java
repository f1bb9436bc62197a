package io.slotkeeper.transfer.importer;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Checks whether the followed servers are still the source's primaries. The topology may be unknown for a while, for
 * example during a failover of the source. Used by one thread.
 */
final class SourceWatch {
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final SourceFinder finder;
    private Optional<Doubt> doubt = Optional.empty();

    /** The latest discovery failure, and the time since which discovery has been failing. */
    private record Doubt(IOException cause, long sinceNanos) {}

    SourceWatch(SourceFinder finder) {
        this.finder = finder;
    }

    /** Returns the source's current primaries if discovery succeeds and they differ from the followed ones. */
    Optional<List<SourceNode>> successorsOf(List<SourceNode> followed) {
        return look().filter(now -> !now.equals(followed));
    }

    /** Returns whether discovery succeeds and confirms the followed servers. Otherwise writes may bypass them. */
    boolean confirms(List<SourceNode> followed) {
        return look().filter(followed::equals).isPresent();
    }

    /** Returns whether the last discovery failed. */
    boolean isInDoubt() {
        return doubt.isPresent();
    }

    /** Throws if discovery has been failing for a minute. */
    void requireAnswer() throws IOException {
        Optional<IOException> cause = doubt.filter(lasting -> System.nanoTime() - lasting.sinceNanos() > PATIENCE_NANOS)
                .map(Doubt::cause);
        if (cause.isPresent()) {
            throw new IOException(
                    "the source's current primaries could not be determined for a minute (" + cause.get().getMessage() + ")",
                    cause.get());
        }
    }

    private Optional<List<SourceNode>> look() {
        try {
            List<SourceNode> now = finder.find();
            doubt = Optional.empty();
            return Optional.of(now);
        } catch (IOException e) {
            doubt = Optional.of(new Doubt(e, doubt.map(Doubt::sinceNanos).orElseGet(System::nanoTime)));
            return Optional.empty();
        }
    }
}
