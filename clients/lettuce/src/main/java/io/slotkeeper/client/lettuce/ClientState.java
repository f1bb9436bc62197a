package io.slotkeeper.client.lettuce;

import io.lettuce.core.resource.ClientResources;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMapSubscription;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** What the cluster client and the group client have in common, and share with their connections. Thread-safe. */
final class ClientState {
    final SlotMapSubscription slots;
    final RetryPolicy policy;
    final LongAdder retries = new LongAdder();
    final LongAdder unknownOutcomes = new LongAdder();
    /** The application's resources, or the client's own. The client derives others from them, and shares their threads. */
    final ClientResources resources;

    private final boolean ownsResources;

    ClientState(SlotMapSubscription slots, RetryPolicy policy, Optional<ClientResources> shared) {
        this.slots = slots;
        this.policy = policy;
        this.resources = shared.orElseGet(ClientResources::create);
        this.ownsResources = shared.isEmpty();
    }

    /**
     * Components that are passed explicitly still belong to the given resources, and keep running when the derived
     * resources are shut down.
     */
    ClientResources.Builder derive(ChannelHandlers handlers) {
        return resources
                .mutate()
                .eventLoopGroupProvider(resources.eventLoopGroupProvider())
                .eventExecutorGroup(resources.eventExecutorGroup())
                .timer(resources.timer())
                .commandLatencyRecorder(resources.commandLatencyRecorder())
                .nettyCustomizer(handlers);
    }

    /** Runs a retry when a newer map arrives or the backoff has passed. */
    void retryLater(long backoffMillis, Runnable retry) {
        retries.increment();
        CompletableFuture<Void> _ =
                slots.after(slots.map(), backoffMillis).thenRunAsync(retry, resources.eventExecutorGroup());
    }

    /** Shuts down the derived resources, or Lettuce warns that they were leaked, and then those that the client owns. */
    CompletableFuture<Void> shutdown(ClientResources derived, long quietPeriod, long timeout, TimeUnit unit) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        Future<?> unused = derived.shutdown(0, 0, unit);
        if (ownsResources) {
            unused = resources.shutdown(quietPeriod, timeout, unit).addListener(end -> done.complete(null));
        } else {
            done.complete(null);
        }
        return done;
    }
}
