package io.slotkeeper.k8s.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.k8s.coordinators.ApiAccess;
import io.slotkeeper.k8s.mock.ApiServer;
import io.slotkeeper.k8s.render.ResourceNames;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class PrimaryRouterTest implements PrimaryRouter.Caches {
    private static final ResourceNames NAMES = new ResourceNames("ns", "demo", ResourceNames.Kind.GROUP);

    private final ApiServer api = new ApiServer();
    private final List<FakeFeed> feeds = new CopyOnWriteArrayList<>();
    private final PrimaryRouter router = new PrimaryRouter(api.client(), this, this::open, Clock.systemUTC());
    private volatile List<Pod> coordinators = List.of(coordinator("10.0.0.1"));

    @BeforeEach
    void createService() {
        api.client()
                .resource(new ServiceBuilder()
                        .withNewMetadata()
                        .withName("demo-rw")
                        .withNamespace("ns")
                        .withLabels(NAMES.labels())
                        .endMetadata()
                        .withNewSpec()
                        .withPublishNotReadyAddresses()
                        .endSpec()
                        .build())
                .create();
    }

    @AfterEach
    void stop() {
        router.close();
        api.close();
    }

    @Test
    void theServiceFollowsEachAnnouncementAndClosingEndsTheFeed() {
        router.start();
        await().until(() -> !feeds.isEmpty());
        assertThat(service().pod()).isEmpty();

        feeds.get(0).announce("demo-group-0", 3);
        await().until(() -> service().pod().equals(Optional.of("demo-group-0")));
        feeds.get(0).announce("demo-group-5", 5);
        await().until(() -> service().pod().equals(Optional.of("demo-group-5")));
        assertThat(service().formerPrimaries()).containsExactly("demo-group-0");

        router.close();
        await().until(() -> feeds.get(0).closed);
    }

    @Test
    void anInstanceThatLagsDoesNotMoveTheServiceBack() {
        PrimaryService stale = service();
        service().select(api.client(), "demo-group-1", 9, Instant.EPOCH);

        stale.select(api.client(), "demo-group-0", 8, Instant.EPOCH);
        router.updateAll();
        feeds.get(0).announce("demo-group-0", 8);
        router.updateAll();
        assertThat(service().pod()).contains("demo-group-1");
    }

    @Test
    void aFailedChangeIsRepeatedAndAForeignNodeIsIgnored() {
        router.updateAll();
        feeds.get(0).announce("other-group-0", 2);
        router.updateAll();
        feeds.get(0).announce("demo-group-1", 3);
        api.refuse("PATCH", "/services/", 403, "forbidden");
        router.updateAll();
        assertThat(service().pod()).isEmpty();

        api.refuseNothing();
        router.updateAll();
        assertThat(service().pod()).contains("demo-group-1");
    }

    @Test
    void theFeedFollowsTheCoordinatorPods() {
        router.updateAll();
        router.updateAll();
        coordinators = List.of(coordinator("10.0.0.2"));
        router.updateAll();
        coordinators = List.of();
        router.updateAll();

        assertThat(feeds).extracting(feed -> feed.addresses.get(0).getHost()).containsExactly("10.0.0.1", "10.0.0.2");
        assertThat(feeds).allMatch(feed -> feed.closed);
    }

    @Override
    public Stream<Service> services() {
        return api.client().services().inNamespace("ns").list().getItems().stream();
    }

    @Override
    public Stream<Pod> pods() {
        return coordinators.stream();
    }

    private PrimaryService service() {
        return services().findFirst().flatMap(PrimaryService::of).orElseThrow();
    }

    private PrimaryFeed open(List<URI> addresses, ApiAccess access, Runnable onChange) {
        assertThat(access.client().token()).as("there is no Secret").isEmpty();
        FakeFeed feed = new FakeFeed(addresses, onChange);
        feeds.add(feed);
        return feed;
    }

    private static Pod coordinator(String address) {
        return new PodBuilder()
                .withNewMetadata()
                .withName(NAMES.coordinatorId(0))
                .withNamespace("ns")
                .withLabels(NAMES.labels(ResourceNames.COORDINATOR))
                .endMetadata()
                .withNewStatus()
                .withPodIP(address)
                .endStatus()
                .build();
    }

    private static final class FakeFeed implements PrimaryFeed {
        private final List<URI> addresses;
        private final Runnable onChange;
        private volatile Optional<Primary> latest = Optional.empty();
        private volatile boolean closed;

        FakeFeed(List<URI> addresses, Runnable onChange) {
            this.addresses = addresses;
            this.onChange = onChange;
        }

        void announce(String pod, long version) {
            latest = Optional.of(new Primary(NodeId.ofAgent(pod).hex(), version));
            onChange.run();
        }

        @Override
        public Optional<Primary> latest() {
            return latest;
        }

        @Override
        public void checkLiveness() {}

        @Override
        public boolean isTokenRejected() {
            return false;
        }

        @Override
        public void close() {
            closed = true;
        }
    }
}
