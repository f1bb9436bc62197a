package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.slotkeeper.k8s.api.MetadataSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Renders the Services for Redis clients, for discovery between pods, and for subscribers of the slot map. */
record Services(RenderRequest request, ResourceNames names) {

    List<Service> render() {
        List<Service> services = new ArrayList<>();
        if (names.hasNodes()) {
            // A cluster client can discover the whole cluster from any node.
            services.addAll(
                    names.standalone()
                            ? List.of(readWrite(), readOnly(), sentinel())
                            : List.of(redis(names.cluster())));
            services.add(service(names.nodes(), ResourceNames.REDIS, nodePorts(), true));
        }
        if (request.hasOwnCoordinators()) {
            services.add(service(
                    names.coordinators(),
                    ResourceNames.COORDINATOR,
                    List.of(port("http", Ports.HTTP), port("cluster", Ports.CLUSTER), port("raft", Ports.RAFT)),
                    true));
            services.add(service(names.stream(), ResourceNames.COORDINATOR, streamPorts(), false));
        }
        if (request.spec().network().podServices() != null) {
            services.addAll(external());
        }
        MetadataSpec additions = PodTemplates.checkKeys(
                "network.serviceMetadata", request.spec().network().serviceMetadata());
        for (Service service : services) {
            service.getMetadata().getLabels().putAll(additions.labels());
            service.getMetadata().getAnnotations().putAll(additions.annotations());
        }
        return services;
    }

    private List<ServicePort> streamPorts() {
        List<ServicePort> ports = new ArrayList<>(List.of(port("http", Ports.HTTP)));
        int bridge = request.spec().coordinators().bridgePort();
        if (bridge != 0) {
            ports.add(port("bridge", bridge));
        }
        request.topologyPorts()
                .forEach(port ->
                        ports.add(port == Ports.TOPOLOGY ? topologyPort("topology") : port("topology-outside", port)));
        return ports;
    }

    /** Only the outside port answers with names. Agents and servers keep using IP addresses, which no DNS cache delays. */
    private ServicePort topologyPort(String name) {
        ServicePort port = port(name, Ports.TOPOLOGY);
        if (request.inherited().nodeDomain().isPresent()
                && !request.spec().network().hasExternalClients()) {
            port.setTargetPort(new IntOrString(Ports.TOPOLOGY_OUTSIDE));
        }
        return port;
    }

    private List<ServicePort> nodePorts() {
        List<ServicePort> ports =
                new ArrayList<>(List.of(port("redis", Ports.REDIS), port("agent-http", Ports.AGENT_HTTP)));
        if (request.spec().monitoring().exporter() != null) {
            ports.add(port(RedisPods.EXPORTER_PORT_NAME, Ports.EXPORTER));
        }
        return ports;
    }

    /** Returns a Service for the topology port, and one for each Redis pod. Those ignore readiness, as the slot map does. */
    private List<Service> external() {
        List<Service> services = new ArrayList<>();
        services.add(service(
                ResourceNames.outside(names.coordinators()),
                ResourceNames.COORDINATOR,
                List.of(port("topology", Ports.TOPOLOGY_OUTSIDE)),
                false));
        request.podsBySet().forEach((set, pods) -> {
            for (int ordinal = 0; ordinal < pods; ordinal++) {
                String pod = names.shardSet(set) + "-" + ordinal;
                Service service = redis(ResourceNames.outside(pod));
                service.getSpec().getSelector().put("statefulset.kubernetes.io/pod-name", pod);
                service.getSpec().setPublishNotReadyAddresses(true);
                services.add(service);
            }
        });
        services.forEach(service ->
                service.getSpec().setType(request.spec().network().podServices().name()));
        return services;
    }

    /**
     * The selector is left to {@code PrimaryService}: an apply replaces a selector as a whole, and could bring an old
     * primary back. The Service ignores readiness, because the probe lags seconds behind a promotion.
     */
    private Service readWrite() {
        Service service = redis(names.readWrite());
        Optional.ofNullable(request.spec().coordinators().shared())
                .ifPresent(set -> service.getMetadata().getLabels().put(ResourceNames.MEMBER_OF, set));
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
        return service(names.sentinel(), ResourceNames.COORDINATOR, List.of(topologyPort("sentinel")), false);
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
                .withSelector((component.equals(ResourceNames.COORDINATOR) ? request.coordinatorNames() : names)
                        .selector(component))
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
