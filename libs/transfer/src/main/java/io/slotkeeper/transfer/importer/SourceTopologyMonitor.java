package io.slotkeeper.transfer.importer;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Checks whether the followed servers are still the source's primaries. The topology may be unknown for a while, for
 * example during a failover of the source. Used by one thread.
 */
final class SourceTopologyMonitor {
    private static final long DISCOVERY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final SourceFinder finder;
    private Optional<DiscoveryFailure> lastFailure = Optional.empty();

    /** The latest discovery failure, and the time since which discovery has been failing. */
    private record DiscoveryFailure(IOException cause, long sinceNanos) {}

    SourceTopologyMonitor(SourceFinder finder) {
        this.finder = finder;
    }

    /** Returns the source's current primaries if discovery succeeds and they differ from the followed ones. */
    Optional<List<SourceNode>> successorsOf(List<SourceNode> followed) {
        return discover().filter(current -> !current.equals(followed));
    }

    /** Returns whether discovery succeeds and confirms the followed servers. Otherwise writes may bypass them. */
    boolean confirms(List<SourceNode> followed) {
        return discover().filter(followed::equals).isPresent();
    }

    /** Returns whether the last discovery failed. */
    boolean isDiscoveryFailing() {
        return lastFailure.isPresent();
    }

    /** Throws if discovery has been failing for a minute. */
    void throwIfTimedOut() throws IOException {
        Optional<IOException> cause = lastFailure
                .filter(failure -> System.nanoTime() - failure.sinceNanos() > DISCOVERY_TIMEOUT_NANOS)
                .map(DiscoveryFailure::cause);
        if (cause.isPresent()) {
            throw new IOException(
                    "the source's current primaries could not be determined for a minute ("
                            + cause.get().getMessage() + ")",
                    cause.get());
        }
    }

    private Optional<List<SourceNode>> discover() {
        try {
            List<SourceNode> current = finder.find();
            lastFailure = Optional.empty();
            return Optional.of(current);
        } catch (IOException e) {
            lastFailure = Optional.of(new DiscoveryFailure(
                    e, lastFailure.map(DiscoveryFailure::sinceNanos).orElseGet(System::nanoTime)));
            return Optional.empty();
        }
    }
}
