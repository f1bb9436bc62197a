package io.slotkeeper.transfer.importer;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.transfer.backup.KeyLossDetector;
import io.slotkeeper.transfer.backup.RestoreTarget;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs one import from a live source into a cluster or a group. In this package, "the cluster" is the target in both
 * cases: a group is one shard with all slots and several databases.
 *
 * <pre>
 * prepare   find the source's servers; the cluster must be empty or hold an unfinished import ({@link ImportPreflight})
 * copy      copy all keys; a marker key in the cluster shows that the import is unfinished
 * follow    apply changes until the operator requests the cutover
 * verify    optionally compare all keys ({@link Verification})
 * cutover   fence the source, apply the last changes, and delete the marker ({@link ImportCutover})
 * </pre>
 *
 * <p>If a primary of the cluster is replaced or restarts, it may lack the most recent keys, so its slots are copied
 * again. If the source changes its primaries or slots, all keys are copied again, but only if the source still has
 * everything that was imported (see {@link SourceHistory}).
 */
public final class Import {
    private static final long TICK_MILLIS = 50;
    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** The cutover starts only while the replication lag is below this value. */
    private static final long MAX_CUTOVER_LAG_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    /**
     * How long to wait for a source cluster to name the new owner of a slot, or to replace a primary that has restarted
     * empty.
     */
    private static final long SUCCESSOR_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final ImportContext context;
    private final ImportMarker marker;
    private final SourceFinder finder;
    private final ImportCutover cutOver;
    private final AtomicBoolean cutoverRequested = new AtomicBoolean();
    private SourceServers servers;
    private FollowerGroup followers;
    private KeyLossDetector lossDetector;
    private long lastPeriodicNanos = System.nanoTime();
    /** Counts how often keys had to be copied again. Each time invalidates a running verification. */
    private int recopies;

    private final ImportPreflight preflight;

    /**
     * The result of a cutover.
     *
     * @param keys how many keys and changes were copied
     * @param pauseMillis how long the source had refused writes by the time the cluster was complete
     * @param present how many keys the cluster holds
     * @param fenced the addresses of the source servers that now refuse writes
     */
    public record Result(long keys, double pauseMillis, long present, List<String> fenced) {}

    /** Creates an import that starts with {@link #run}. */
    public Import(ImportOptions options, RestoreTarget target) {
        this.context = new ImportContext(options, target, new AtomicLong(), new ImportContext.ChangeWatch());
        this.marker = new ImportMarker(context);
        this.finder = new SourceFinder(options);
        this.preflight = new ImportPreflight(context, marker);
        this.cutOver = new ImportCutover(context, marker);
    }

    /** Requests the cutover, which happens as soon as the cluster has caught up. May be called on any thread. */
    public void cutOver() {
        cutoverRequested.set(true);
    }

    /**
     * Compares the source with a cluster that holds keys and has no unfinished import. Changes nothing.
     *
     * @return a summary; empty if the cluster is not in that state
     * @throws CommandFailure if keys differ
     */
    public Optional<String> compareOnly() {
        try {
            if (context.target().keys() == 0 || marker.exists()) {
                return Optional.empty();
            }
            List<SourceNode> nodes = preflight.findSource(finder);
            context.report("The " + context.kind() + " already holds keys, so nothing is imported.");
            SourceServers compared = SourceServers.continuing(List.of(), nodes, context.options());
            try (Verification verification = new Verification(context, compared, Verification.Progress.NONE)) {
                verification.run();
                return Optional.of(verification.summary());
            }
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "Verification failed: " + e.getMessage() + ".", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, "Interrupted.", e);
        }
    }

    /**
     * Runs the import until the cutover is complete.
     *
     * @throws CommandFailure if the import cannot continue; the message describes the state of the cluster
     */
    public Result run(ImportPlan plan) {
        boolean started = false;
        boolean done = false;
        try {
            context.target().data().requireManaged();
            ImportPreflight.Start start = preflight.check(preflight.findSource(finder), plan);
            started = true;
            marker.track(start.servers());
            marker.write();
            try (KeyLossDetector first = new KeyLossDetector(context.target())) {
                lossDetector = first;
                start(start.servers(), start.resumed());
                Result result = followWithFailover(plan.verify());
                done = true;
                return result;
            }
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, explain(e, started), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, "Interrupted. To continue, run again with --resume.", e);
        } finally {
            stopFollowers();
            if (started && !done) {
                marker.tryWrite();
            }
        }
    }

    private String explain(IOException failure, boolean started) {
        if (failure instanceof SourceHistory.DivergedException) {
            return "The import has stopped: " + failure.getMessage()
                    + ". The " + context.kind() + " may hold the only copy, so its keys"
                    + " were left as they are. To keep them, delete the key " + ImportMarker.NAME
                    + " and use the " + context.kind() + "."
                    + " To follow the source anyway and delete what it lacks, run again with --resume --accept-data-loss.";
        }
        if (failure instanceof Verification.DifferenceException) {
            return "The cutover was not performed: " + failure.getMessage()
                    + ". The source accepts writes. Run again with --resume to copy all keys again.";
        }
        return started
                ? "The import stopped before it was complete: " + failure.getMessage() + ". The " + context.kind()
                        + " holds only some of the keys. Fix the cause, then run again with --resume."
                : "Nothing was imported: " + failure.getMessage() + ".";
    }

    private void start(SourceServers followed, boolean mayHaveSurplus) throws IOException, InterruptedException {
        servers = followed;
        marker.track(followed);

        followers = new FollowerGroup(context, followed);
        followers.start(mayHaveSurplus);
    }

    private void stopFollowers() {
        if (followers != null) {
            try {
                followers.close();
            } catch (IOException e) {
                context.report("The buffer files cannot be closed: " + e.getMessage() + ".");
            }
        }
    }

    /** Follows the source. If a server fails, the import switches to its successor or to the new owner of its slots. */
    private Result followWithFailover(boolean verify) throws IOException, InterruptedException {
        while (true) {
            try {
                return follow(verify);
            } catch (IOException e) {
                awaitSuccessors(e);
            }
        }
    }

    private void awaitSuccessors(IOException failure) throws IOException, InterruptedException {
        if (failure instanceof Verification.DifferenceException || followers.isClosed()) {
            throw failure;
        }
        boolean mayHaveSuccessor = failure instanceof SourceReader.MovedException
                || (failure instanceof SourceHistory.DivergedException
                        && followers.nodes().get(0).clustered());
        long since = System.nanoTime();
        while (!trySwitchToSuccessors()) {
            if (!mayHaveSuccessor || System.nanoTime() - since > SUCCESSOR_TIMEOUT_NANOS) {
                servers.requireContinuous();
                throw failure;
            }
            marker.write();
            TimeUnit.MILLISECONDS.sleep(TICK_MILLIS);
        }
    }

    private Result follow(boolean verify) throws IOException, InterruptedException {
        long reported = System.nanoTime();
        boolean complete = false;
        while (true) {
            followers.requireHealthy();
            boolean copied = followers.isInitialCopyDone();
            if (copied) {
                followers.measureLag();
            }
            if (copied && !complete) {
                marker.write();
                context.report("The initial copy is complete, and changes follow continuously.");
            }
            complete = copied;
            if (cutoverRequested.get()
                    && copied
                    && followers.lagNanos() < MAX_CUTOVER_LAG_NANOS
                    && cutOver.isDue()
                    && checkStable()) {
                Optional<Result> result = verify
                        ? verifyAndCutOver()
                        : cutOver.attempt(followers, this::checkUnchanged, Optional.empty());
                if (result.isPresent()) {
                    return result.get();
                }
            }
            runPeriodicTasks();
            if (System.nanoTime() - reported > REPORT_NANOS) {
                reported = System.nanoTime();
                context.report(progress(copied));
            }
            TimeUnit.MILLISECONDS.sleep(TICK_MILLIS);
        }
    }

    private String progress(boolean copied) {
        String text = context.keys().get() + " keys and changes have come from the source"
                + (copied ? "; " + followers.describeLag() + "." : ".");
        int stale = followers.staleKeys().size();
        boolean waits = cutoverRequested.get() && copied && followers.lagNanos() >= MAX_CUTOVER_LAG_NANOS;
        return text
                + (waits ? " The cutover waits until the lag is below half a second." : "")
                + (stale > 0 ? " Large keys that will be read again by the cutover: " + stale + "." : "");
    }

    /** Does the periodic work that is due. */
    private void runPeriodicTasks() throws IOException, InterruptedException {
        if (System.nanoTime() - lastPeriodicNanos > SECOND_NANOS) {
            trySwitchToSuccessors();
            checkNothingLost();
            marker.write();
            followers.tick();
            lastPeriodicNanos = System.nanoTime();
        } else {
            marker.writeIfAdvanced();
        }
    }

    /** Restarts the followers if the source's primaries or slots have changed, and returns whether they have. */
    private boolean trySwitchToSuccessors() throws IOException, InterruptedException {
        Optional<List<SourceNode>> newNodes = finder.successorsOf(followers.nodes());
        if (newNodes.isPresent()) {
            stopFollowers();
            recopies++;
            SourceServers successors = SourceServers.continuing(servers.positions(), newNodes.get(), context.options());
            context.report("The source's primaries or slots have changed. Copying all keys again.");
            start(successors, true);
        }
        return newNodes.isPresent();
    }

    /** Schedules another copy of slots that may have lost keys. Returns true if there are none. */
    private boolean checkNothingLost() throws IOException {
        SlotSet lost = context.waits()
                .during("a working primary for all keys of " + context.target().data(), lossDetector::pollLostSlots);
        if (!lost.isEmpty()) {
            recopies++;
            context.report(
                    context.target().data().isGroup()
                            ? "The primary of " + context.target().data()
                                    + " was replaced or restarted. Copying all keys again."
                            : "A primary of the cluster was added, removed, replaced or restarted. Copying slots "
                                    + lost + " again.");
            followers.copyAgain(lost);
        }
        return lost.isEmpty();
    }

    private boolean checkUnchanged() throws IOException {
        return checkNothingLost() && finder.confirms(followers.nodes());
    }

    /**
     * Checks that neither side has changed. This also warms up the checks that are repeated while the source refuses
     * writes.
     */
    private boolean checkStable() throws IOException, InterruptedException {
        if (checkUnchanged()) {
            return true;
        }
        if (finder.isDiscoveryFailing()) {
            // A check of the individual servers may give a more specific error.
            followers.requireReceivesAllWrites();
            finder.throwIfTimedOut();
        }
        return false;
    }

    /** Verifies the keys and attempts the cutover. Returns empty if both have to be repeated. */
    private Optional<Result> verifyAndCutOver() throws IOException, InterruptedException {
        Supervision supervision = new Supervision();
        try (Verification verification = new Verification(context, servers, supervision)) {
            verification.run();
            supervision.catchUp();
            Optional<Result> result = cutOver.attempt(followers, this::checkUnchanged, Optional.of(verification));
            result.ifPresent(done -> context.report(verification.summary()));
            return result;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (CancellationException e) {
            context.report("The verification will start again, because keys are being copied again.");
            return Optional.empty();
        }
    }

    /** Keeps the import running while its thread verifies. Cancels the verification when keys are copied again. */
    private final class Supervision implements Verification.Progress {
        private final int recopiesAtStart = recopies;

        @Override
        public void keepAlive() {
            try {
                followers.requireHealthy();
                runPeriodicTasks();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new UncheckedIOException(new InterruptedIOException("interrupted"));
            }
            if (recopies != recopiesAtStart || !followers.isInitialCopyDone()) {
                throw new CancellationException();
            }
        }

        @Override
        public Set<SourceKey> catchUp() throws IOException, InterruptedException {
            CatchUpPoint now = followers.checkpoint();
            for (CatchUpPoint.State state = now.state(); state != CatchUpPoint.State.REACHED; state = now.state()) {
                keepAlive();
                TimeUnit.MILLISECONDS.sleep(1);
                now = state == CatchUpPoint.State.STALE ? followers.checkpoint() : now;
            }
            // Keys that the cluster has lost in a failover must be copied again, not reported as differences.
            checkNothingLost();
            keepAlive();
            return followers.staleKeys();
        }
    }
}
