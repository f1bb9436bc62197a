package io.slotkeeper.system;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Records what one application of {@link SentinelClientsIT} reports. Thread-safe. Other lines than these are ignored:
 *
 * <pre>
 * version TEXT   the version of the library
 * ack N          write number N was acknowledged, or job N was enqueued; the numbers increase
 * done N         job N has run
 * dropped N      the worker has received job N from the server, and dropped it
 * error TEXT     a write or an enqueue failed, and the application continues with the next number
 * </pre>
 */
final class ClientLog {
    private record Event(long number, long nanoTime) {}

    private final boolean queue;
    private final List<Event> acks = new ArrayList<>();
    private final List<Event> jobs = new ArrayList<>();
    private final Set<Long> dropped = new HashSet<>();
    private final Map<String, Integer> errors = new TreeMap<>();
    private String version = "";

    /** Creates the log of a job queue, or of an application that only writes. */
    ClientLog(boolean queue) {
        this.queue = queue;
    }

    synchronized void accept(String line) {
        String[] words = line.split(" ", 2);
        switch (words.length == 2 ? words[0] : "") {
            case "version" -> version = words[1];
            case "ack" -> acks.add(new Event(Long.parseLong(words[1]), System.nanoTime()));
            case "done" -> jobs.add(new Event(Long.parseLong(words[1]), System.nanoTime()));
            case "dropped" -> {
                dropped.add(Long.parseLong(words[1]));
                errors.merge("job dropped by the worker", 1, Integer::sum);
            }
            case "error" -> errors.merge(words[1].replaceAll("\\d+", "N"), 1, Integer::sum);
            default -> {}
        }
    }

    synchronized String version() {
        return version;
    }

    /** Returns the number of the latest acknowledged write or job; -1 if there is none. */
    synchronized long latest() {
        return acks.isEmpty() ? -1 : acks.get(acks.size() - 1).number();
    }

    /** Returns whether a write with a higher number was acknowledged, or a job with a higher number has run. */
    synchronized boolean hasPassed(long number) {
        return successes().stream().anyMatch(event -> event.number() > number);
    }

    /** Returns the acknowledged numbers above {@code after}, up to {@code last}. */
    synchronized List<Long> acknowledged(long after, long last) {
        return acks.stream()
                .map(Event::number)
                .filter(number -> number > after && number <= last)
                .toList();
    }

    /** Returns the numbers of the jobs that have run, or that the worker itself has dropped. */
    synchronized Set<Long> delivered() {
        Set<Long> numbers = new HashSet<>(dropped);
        jobs.forEach(job -> numbers.add(job.number()));
        return numbers;
    }

    /** Returns the longest time without an acknowledged write or a completed job, since a {@link System#nanoTime()}. */
    synchronized Duration longestGap(long since) {
        long longest = 0;
        long previous = since;
        for (Event event : successes()) {
            if (event.nanoTime() - since > 0) {
                longest = Math.max(longest, event.nanoTime() - previous);
                previous = event.nanoTime();
            }
        }
        return Duration.ofNanos(longest);
    }

    /** Returns the errors since the last call, with their counts. */
    synchronized Map<String, Integer> takeErrors() {
        Map<String, Integer> taken = new TreeMap<>(errors);
        errors.clear();
        return taken;
    }

    private List<Event> successes() {
        return queue ? jobs : acks;
    }
}
