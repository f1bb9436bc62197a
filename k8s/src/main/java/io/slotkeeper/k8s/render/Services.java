package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Renders the Services for Redis clients, for discovery between pods, and for subscribers of the slot map. */
final class Services {
    private final RenderRequest request;
    private final ResourceNames names;

    Services(RenderRequest request) {
        this.request = request;
        this.names = request.names();
    }

    List<Service> render() {
        List<ServicePort> http = new ArrayList<>(List.of(port("http", Ports.HTTP)));
        int bridge = request.spec().coordinators().bridgePort();
        if (bridge != 0) {
            http.add(port("bridge", bridge));
        }
        TopologyAccess.ports(request.spec())
                .forEach(port -> http.add(port(port == Ports.TOPOLOGY ? "topology" : "topology-outside", port)));
        // A cluster client can discover the whole cluster from any node.
        List<Service> services = new ArrayList<>(
                names.standalone() ? List.of(readWrite(), readOnly(), sentinel()) : List.of(redis(names.cluster())));
        services.addAll(List.of(
                service(
                        names.nodes(),
                        ResourceNames.REDIS,
                        List.of(port("redis", Ports.REDIS), port("agent-http", Ports.AGENT_HTTP)),
                        true),
                service(
                        names.coordinators(),
                        ResourceNames.COORDINATOR,
                        List.of(port("http", Ports.HTTP), port("cluster", Ports.CLUSTER), port("raft", Ports.RAFT)),
                        true),
                service(names.stream(), ResourceNames.COORDINATOR, http, false)));
        return services;
    }

    /**
     * The selector is left to {@code PrimaryService}: an apply replaces a selector as a whole, and could bring an old
     * primary back. The Service ignores readiness, because the probe lags seconds behind a promotion.
     */
    private Service readWrite() {
        Service service = redis(names.readWrite());
        service.getSpec().setSelector(Map.of());
        service.getSpec().setPublishNotReadyAddresses(true);
        return service;
    }

    private Service readOnly() {
        Service service = redis(names.readOnly());
        service.getSpec().getSelector().put(ResourceNames.ROLE, ResourceNames.REPLICA);
        return service;
    }

    private Service sentinel() {
        return service(names.sentinel(), ResourceNames.COORDINATOR, List.of(port("sentinel", Ports.TOPOLOGY)), false);
    }

    private Service redis(String name) {
        return service(name, ResourceNames.REDIS, List.of(port("redis", Ports.REDIS)), false);
    }

    private Service service(String name, String component, List<ServicePort> ports, boolean headless) {
        Map<String, String> labels = names.labels(component);
        if (headless) {
            labels.put("slotkeeper.io/metrics", "true");
        }
        return new ServiceBuilder()
                .withMetadata(names.metadata(name, labels))
                .withNewSpec()
                .withClusterIP(headless ? "None" : null)
                // Pods must find each other in order to become ready.
                .withPublishNotReadyAddresses(headless ? true : null)
                .withSelector(names.selector(component))
                .withPorts(ports)
                .endSpec()
                .build();
    }

    private static ServicePort port(String name, int port) {
        return new ServicePortBuilder()
                .withName(name)
                .withPort(port)
                .withTargetPort(new IntOrString(port))
                .withProtocol("TCP")
                .build();
    }
}
