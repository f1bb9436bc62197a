package io.slotkeeper.client.lettuce;

import io.lettuce.core.resource.ClientResources;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Derives an adapter's {@link ClientResources} from others, whose threads it shares. */
final class DerivedResources {
    private DerivedResources() {}

    /**
     * Components that are passed explicitly still belong to the given resources, and keep running when the derived
     * resources are shut down.
     */
    static ClientResources.Builder builder(ClientResources resources, ChannelHandlers handlers) {
        return resources
                .mutate()
                .eventLoopGroupProvider(resources.eventLoopGroupProvider())
                .eventExecutorGroup(resources.eventExecutorGroup())
                .timer(resources.timer())
                .commandLatencyRecorder(resources.commandLatencyRecorder())
                .nettyCustomizer(handlers);
    }

    /** Shuts down the derived resources, or Lettuce warns that they were leaked, and then those that the client owns. */
    static CompletableFuture<Void> shutdown(
            ClientResources derived, Optional<ClientResources> owned, long quietPeriod, long timeout, TimeUnit unit) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        Future<?> unused = derived.shutdown(0, 0, unit);
        if (owned.isPresent()) {
            unused = owned.get().shutdown(quietPeriod, timeout, unit).addListener(end -> done.complete(null));
        } else {
            done.complete(null);
        }
        return done;
    }
}
