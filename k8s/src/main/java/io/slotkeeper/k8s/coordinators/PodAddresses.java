package io.slotkeeper.k8s.coordinators;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.net.URI;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the coordinators by the addresses of their pods: no name service is needed for that. Stateless. */
public final class PodAddresses {
    private PodAddresses() {}

    /**
     * The port to the coordinators in these pods; absent while none has an address.
     *
     * @param httpPort of their REST interface
     * @param token that they want; absent for none
     */
    public static Optional<CoordinatorApi> coordinators(List<Pod> pods, int httpPort, Optional<String> token) {
        Map<String, URI> addresses = new LinkedHashMap<>();
        pods.stream()
                .filter(pod -> pod.getStatus() != null && pod.getStatus().getPodIP() != null)
                .sorted(Comparator.comparing(pod -> !Readiness.isPodReady(pod)))
                .forEach(pod -> addresses.put(
                        pod.getMetadata().getName(),
                        URI.create("http://" + bracketed(pod.getStatus().getPodIP()) + ":" + httpPort)));
        return addresses.isEmpty() ? Optional.empty() : Optional.of(new RestCoordinators(addresses, token));
    }

    private static String bracketed(String address) {
        return address.contains(":") ? "[" + address + "]" : address;
    }
}
