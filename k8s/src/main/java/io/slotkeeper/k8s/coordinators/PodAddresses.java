package io.slotkeeper.k8s.coordinators;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.slotkeeper.k8s.render.Encryption;
import java.net.URI;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates a client for the coordinators from the IP addresses of their pods, so that no DNS lookup is needed. */
public final class PodAddresses {
    private PodAddresses() {}

    /**
     * Returns a client for the coordinators in these pods, or empty if no pod has an IP address yet.
     *
     * @param httpPort the port of the REST API
     *
     */
    public static Optional<CoordinatorApi> coordinators(List<Pod> pods, int httpPort, ApiAccess access) {
        Map<String, URI> addresses = urls(pods, httpPort);
        return addresses.isEmpty() ? Optional.empty() : Optional.of(new RestCoordinators(addresses, access));
    }

    /** Returns the base URL of each pod that has an IP address, by pod name. Ready pods come first. */
    public static Map<String, URI> urls(List<Pod> pods, int httpPort) {
        Map<String, URI> addresses = new LinkedHashMap<>();
        pods.stream()
                .filter(pod -> pod.getStatus() != null && pod.getStatus().getPodIP() != null)
                .sorted(Comparator.comparing(pod -> !Readiness.isPodReady(pod)))
                .forEach(pod -> addresses.put(
                        pod.getMetadata().getName(),
                        URI.create((Encryption.hasApiTls(pod) ? "https://" : "http://")
                                + bracketed(pod.getStatus().getPodIP()) + ":" + httpPort)));
        return addresses;
    }

    private static String bracketed(String address) {
        return address.contains(":") ? "[" + address + "]" : address;
    }
}
