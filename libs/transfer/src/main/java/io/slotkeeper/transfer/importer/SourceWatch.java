package io.slotkeeper.transfer.importer;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Whether the source still has the servers that are followed. For a while nobody may be able to tell, as during its failover. Used by one thread. */
final class SourceWatch {
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final SourceFinder finder;
    private Optional<Doubt> doubt = Optional.empty();

    /** Why nobody can tell, and since when. */
    private record Doubt(IOException cause, long sinceNanos) {}

    SourceWatch(SourceFinder finder) {
        this.finder = finder;
    }

    /** The source's servers, if somebody says that they are others than these. */
    Optional<List<SourceNode>> successorsOf(List<SourceNode> followed) {
        return look().filter(now -> !now.equals(followed));
    }

    /** Whether somebody says that they are these. If not, writes may pass by them. */
    boolean confirms(List<SourceNode> followed) {
        return look().filter(followed::equals).isPresent();
    }

    /** Whether nobody could tell the last time. */
    boolean isInDoubt() {
        return doubt.isPresent();
    }

    /** Complains when that has been so for a minute. */
    void requireAnswer() throws IOException {
        Optional<IOException> cause = doubt.filter(lasting -> System.nanoTime() - lasting.sinceNanos() > PATIENCE_NANOS)
                .map(Doubt::cause);
        if (cause.isPresent()) {
            throw new IOException(
                    "nobody says which servers the source has now ("
                            + cause.get().getMessage() + ")",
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
