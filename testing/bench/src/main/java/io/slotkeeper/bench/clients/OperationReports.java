package io.slotkeeper.bench.clients;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the output of an application in a separate process. After each operation it prints {@code THREAD NANOS ok}, or
 * the error instead of {@code ok}. The writers are the first threads, from 0. NANOS is on the clock of
 * {@link System#nanoTime()}, which all processes share on Linux. Thread-safe.
 */
final class OperationReports {
    private static final Pattern REPORT = Pattern.compile("(\\d{1,3}) (-?\\d{1,18}) (.+)");
    private static final int MAX_ERRORS = 3;
    private static final int MAX_OTHER_LINES = 40;

    private final int writers;
    private final long startedAt;
    private final long[] answeredAt;
    private final long[] longest;
    private final Set<String> errors = new LinkedHashSet<>();
    private final Deque<String> others = new ArrayDeque<>();
    private long resetAt;
    private long answers;
    private int failed;

    /** Creates the state in which no thread has received an answer yet. */
    OperationReports(int writers, int readers, long nanoTime) {
        this.writers = writers;
        this.startedAt = nanoTime;
        this.resetAt = nanoTime;
        this.answeredAt = new long[writers + readers];
        this.longest = new long[writers + readers];
        Arrays.fill(answeredAt, nanoTime);
    }

    /**
     * Processes the next line. Lines that are not reports are kept for {@link #otherOutput()}.
     *
     * @param nanoTime the current time
     * @throws IllegalArgumentException if the other process uses a different clock
     */
    synchronized void onLine(String line, long nanoTime) {
        Matcher report = REPORT.matcher(line);
        if (!report.matches() || Integer.parseInt(report.group(1)) >= answeredAt.length) {
            others.add(line);
            if (others.size() > MAX_OTHER_LINES) {
                others.remove();
            }
            return;
        }
        long time = Long.parseLong(report.group(2));
        if (time - startedAt < 0 || nanoTime - time < 0) {
            throw new IllegalArgumentException("its clock differs from this JVM's clock");
        }
        if (report.group(3).equals("ok")) {
            onAnswer(Integer.parseInt(report.group(1)), time);
        } else if (time - resetAt >= 0) {
            failed++;
            if (errors.size() < MAX_ERRORS) {
                errors.add(report.group(3));
            }
        }
    }

    private void onAnswer(int thread, long time) {
        // A line that was in flight during the reset belongs to the previous period.
        if (time - resetAt >= 0) {
            longest[thread] = Math.max(longest[thread], time - answeredAt[thread]);
        }
        answeredAt[thread] = time;
        answers++;
    }

    /** Clears the gaps and errors, but keeps the time of each thread's last answer. */
    synchronized void reset(long nanoTime) {
        resetAt = nanoTime;
        Arrays.fill(longest, 0);
        errors.clear();
        failed = 0;
    }

    /** Adds the errors and the longest gaps between two answers to a thread since the reset. */
    synchronized void report(ClientStats stats, long nanoTime) {
        stats.add(longest(0, writers, nanoTime), longest(writers, longest.length, nanoTime), failed);
    }

    private long longest(int from, int to, long nanoTime) {
        long most = 0;
        for (int i = from; i < to; i++) {
            most = Math.max(most, Math.max(longest[i], nanoTime - answeredAt[i]));
        }
        return most;
    }

    synchronized long answers() {
        return answers;
    }

    synchronized boolean haveAllAnswersSince(long nanoTime) {
        return Arrays.stream(answeredAt).allMatch(time -> time - nanoTime > 0);
    }

    /** Returns a few of the errors since the reset. */
    synchronized List<String> errors() {
        return List.copyOf(errors);
    }

    /** Returns the last lines that were not reports, for example the reason why the program exited. */
    synchronized String otherOutput() {
        return String.join("\n", others);
    }
}
