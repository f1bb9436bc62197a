package io.slotkeeper.bench.clients;

import io.slotkeeper.bench.clients.ClientLibrary.Connected;
import io.slotkeeper.testkit.OutageMeter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** An application that runs in this JVM. */
final class ThreadsApplication implements Application {
    private final String name;
    private final Connected client;
    private final OutageMeter writes;
    private final OutageMeter reads;

    /** Starts the threads at once. */
    ThreadsApplication(String name, Connected client) {
        this.name = name;
        this.client = client;
        this.writes = OutageMeter.start(
                WRITERS, PAUSE, (thread, number) -> client.write().set(Application.key(number), name + number));
        this.reads = OutageMeter.start(
                READERS, PAUSE, (thread, number) -> client.read().get(Application.key(number)));
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public long answers() {
        return writes.answers() + reads.answers();
    }

    @Override
    public void reset() {
        writes.reset();
        reads.reset();
    }

    @Override
    public void report(ClientStats stats) {
        stats.add(
                writes.longest().toNanos(),
                reads.longest().toNanos(),
                writes.errors().size() + reads.errors().size());
    }

    @Override
    public List<String> errors() {
        return Stream.of(writes, reads)
                .flatMap(gaps -> gaps.errors().stream())
                .map(Throwable::toString)
                .distinct()
                .limit(3)
                .toList();
    }

    @Override
    public Optional<String> pendingSince(long nanoTime) {
        return writes.haveAllAnswersSince(nanoTime) && reads.haveAllAnswersSince(nanoTime)
                ? Optional.empty()
                : Optional.of(name + " has no answer");
    }

    @Override
    public void close() {
        writes.close();
        reads.close();
        client.close().run();
    }
}
