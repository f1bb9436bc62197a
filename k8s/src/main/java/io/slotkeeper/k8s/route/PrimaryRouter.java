package io.slotkeeper.k8s.route;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.k8s.api.RedisGroupSpec;
import io.slotkeeper.k8s.coordinators.ApiAccess;
import io.slotkeeper.k8s.coordinators.PodAddresses;
import io.slotkeeper.k8s.render.Ports;
import io.slotkeeper.k8s.render.ResourceNames;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the read-write Service of each group as soon as the coordinators announce a new primary.
 *
 * <p>The router does not wait for reconciliations, and it runs in every instance of the Kubernetes operator, elected or
 * not. A lost machine that ran both a primary and the active operator therefore delays no Service. An announcement counts
 * only if its map version is above that of the Service, so an instance that lags never moves a Service back.
 *
 * <p>One thread does all the work. It wakes up for each announcement, and twice per second.
 */
public final class PrimaryRouter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PrimaryRouter.class);
    private static final long INTERVAL_MILLIS = 500;
    /** The delay before a rejected token is read from its Secret again. */
    private static final Duration TOKEN_RETRY = Duration.ofSeconds(10);

    private final KubernetesClient client;
    private final Caches caches;
    private final PrimaryFeed.Factory feeds;
    private final Clock clock;
    private final Map<ResourceNames, Subscription> subscriptions = new HashMap<>();
    /** The groups whose last update has failed, so that a lasting failure is logged once. */
    private final Set<ResourceNames> failing = new HashSet<>();

    private final Semaphore announcements = new Semaphore(0);
    private final Thread thread = new Thread(this::run, "primary-router");
    private volatile boolean closed;

    /** The watched resources of all groups. */
    public interface Caches {
        /** Returns the Services. */
        Stream<Service> services();

        /** Returns the pods, including those of shared coordinators. */
        Stream<Pod> pods();
    }

    /** An open feed, and the identities of the coordinator pods for which it was opened. */
    private record Subscription(PrimaryFeed feed, Set<String> coordinators, Instant openedAt) {}

    /** Creates a router without starting it. The caller keeps the client open until the router is closed. */
    public PrimaryRouter(KubernetesClient client, Caches caches, PrimaryFeed.Factory feeds, Clock clock) {
        this.client = client;
        this.caches = caches;
        this.feeds = feeds;
        this.clock = clock;
    }

    /** Starts the thread. The caches must be ready. */
    public void start() {
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        try {
            while (!closed) {
                updateAll();
                if (announcements.tryAcquire(INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
                    announcements.drainPermits();
                }
            }
        } catch (InterruptedException e) {
            // Only close() interrupts this thread.
            Thread.currentThread().interrupt();
        } finally {
            subscriptions.values().forEach(subscription -> subscription.feed().close());
        }
    }

    /** Opens and closes feeds as needed, and moves the Services that are behind their feed. */
    void updateAll() {
        Map<ResourceNames, List<Pod>> byOwner = caches.pods()
                .filter(PrimaryRouter::isRunningCoordinator)
                .collect(Collectors.groupingBy(PrimaryRouter::owner));
        List<PrimaryService> services = caches.services()
                .flatMap(service -> PrimaryService.of(service).stream())
                .filter(service -> byOwner.containsKey(service.coordinators()))
                .toList();
        Map<ResourceNames, List<Pod>> coordinators = new HashMap<>();
        services.forEach(service -> coordinators.put(service.names(), byOwner.get(service.coordinators())));
        for (ResourceNames names : List.copyOf(subscriptions.keySet())) {
            if (isOutdated(subscriptions.get(names), coordinators.getOrDefault(names, List.of()))) {
                subscriptions.remove(names).feed().close();
            }
        }
        failing.retainAll(coordinators.keySet());
        services.forEach(service -> tryUpdate(service, coordinators.get(service.names())));
    }

    private static ResourceNames owner(Pod pod) {
        Map<String, String> labels = pod.getMetadata().getLabels();
        return labels.containsKey(ResourceNames.GROUP)
                ? new ResourceNames(
                        pod.getMetadata().getNamespace(), labels.get(ResourceNames.GROUP), ResourceNames.Kind.GROUP)
                : new ResourceNames(
                        pod.getMetadata().getNamespace(),
                        labels.get(ResourceNames.COORDINATOR_SET),
                        ResourceNames.Kind.COORDINATOR_SET);
    }

    private static boolean isRunningCoordinator(Pod pod) {
        return ResourceNames.COORDINATOR.equals(pod.getMetadata().getLabels().get(ResourceNames.COMPONENT))
                && pod.getMetadata().getDeletionTimestamp() == null
                && pod.getStatus() != null
                && pod.getStatus().getPodIP() != null;
    }

    private boolean isOutdated(Subscription subscription, List<Pod> coordinators) {
        return !subscription.coordinators().equals(identities(coordinators))
                || (subscription.feed().isTokenRejected()
                        && clock.instant().isAfter(subscription.openedAt().plus(TOKEN_RETRY)));
    }

    /** A pod gets another address when its Kubernetes node restarts, and a new pod may get the old address. */
    private static Set<String> identities(List<Pod> pods) {
        return pods.stream()
                .map(pod -> pod.getMetadata().getUid() + " " + pod.getStatus().getPodIP())
                .collect(Collectors.toSet());
    }

    /** A failure must not end the thread, which serves all groups. The next round tries again. */
    private void tryUpdate(PrimaryService service, List<Pod> coordinators) {
        ResourceNames names = service.names();
        try {
            update(
                    service,
                    subscriptions
                            .computeIfAbsent(names, absent -> subscribe(service, coordinators))
                            .feed());
            failing.remove(names);
        } catch (RuntimeException e) {
            if (failing.add(names) && !closed) {
                LOG.warn("Cannot update the Service {}/{}: {}", names.namespace(), names.readWrite(), e.toString());
            }
        }
    }

    private Subscription subscribe(PrimaryService service, List<Pod> coordinators) {
        ApiAccess access = ApiAccess.read(
                name -> Optional.ofNullable(client.secrets()
                        .inNamespace(service.names().namespace())
                        .withName(name)
                        .get()),
                service.coordinators(),
                coordinators,
                service.names());
        PrimaryFeed feed = feeds.open(
                List.copyOf(PodAddresses.urls(coordinators, Ports.HTTP).values()), access, announcements::release);
        return new Subscription(feed, identities(coordinators), clock.instant());
    }

    private void update(PrimaryService service, PrimaryFeed feed) {
        // The coordinator of the feed may be lost together with the primary, and its connection then stays open.
        feed.checkLiveness();
        feed.latest()
                .filter(primary -> primary.mapVersion() > service.mapVersion())
                .ifPresent(primary -> podOf(primary.nodeId(), service.names())
                        .filter(pod -> !service.pod().equals(Optional.of(pod)))
                        .ifPresent(pod -> service.select(client, pod, primary.mapVersion(), clock.instant())));
    }

    /** The ID of a standalone node is a hash of its agent's name, which is the name of its pod. */
    private static Optional<String> podOf(String nodeId, ResourceNames names) {
        return IntStream.rangeClosed(0, RedisGroupSpec.MAX_REPLICAS)
                .mapToObj(ordinal -> names.shardSet(0) + "-" + ordinal)
                .filter(pod -> NodeId.ofAgent(pod).hex().equals(nodeId))
                .findFirst();
    }

    /** Stops the thread, which then closes the feeds. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
