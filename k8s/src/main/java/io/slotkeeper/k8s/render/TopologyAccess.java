package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Renders the volumes and settings for the Redis passwords and the TLS certificate. The Redis pods and the backups need
 * them. So do the coordinators, whose topology port serves Redis clients with the same credentials as the nodes.
 *
 * <p>The settings are environment variables, because a coordinator of the first release does not start with an unknown
 * flag.
 */
final class TopologyAccess {
    private final RedisClusterSpec spec;
    private final boolean outsidePort;

    TopologyAccess(RenderRequest request) {
        this.spec = request.spec();
        this.outsidePort = request.hasOutsidePort();
    }

    List<EnvVar> environment() {
        List<EnvVar> environment = new ArrayList<>();
        environment.add(Pods.env("SLOTKEEPER_TOPOLOGY_PASSWORDS", spec.auth() == null ? "none" : RedisPods.AUTH_DIR));
        if (spec.tls() != null) {
            environment.add(Pods.env("SLOTKEEPER_TOPOLOGY_CERT_FILE", RedisPods.TLS_DIR + "/tls.crt"));
            environment.add(Pods.env("SLOTKEEPER_TOPOLOGY_KEY_FILE", RedisPods.TLS_DIR + "/tls.key"));
        }
        if (outsidePort) {
            environment.add(Pods.env("SLOTKEEPER_TOPOLOGY_OUTSIDE_PORT", Integer.toString(Ports.TOPOLOGY_OUTSIDE)));
        }
        return environment;
    }

    List<Volume> volumes() {
        List<Volume> volumes = new ArrayList<>();
        if (spec.auth() != null) {
            volumes.add(Pods.secret("auth", spec.auth().secretName()));
        }
        if (spec.tls() != null) {
            volumes.add(Pods.secret("tls", spec.tls().secretName()));
        }
        return volumes;
    }

    /**
     * Returns the mounts for the password and the certificate, plus additional mounts, sorted by volume name.
     *
     * @param additional the additional mount paths, keyed by volume name
     */
    List<VolumeMount> mounts(Map<String, String> additional) {
        SortedMap<String, String> all = new TreeMap<>(additional);
        if (spec.auth() != null) {
            all.put("auth", RedisPods.AUTH_DIR);
        }
        if (spec.tls() != null) {
            all.put("tls", RedisPods.TLS_DIR);
        }
        return all.entrySet().stream()
                .map(each -> Pods.mount(each.getKey(), each.getValue()))
                .toList();
    }

    /**
     * Returns the topology ports that clients may reach. Omits a port that the spec assigns to the event bus bridge,
     * which takes precedence.
     */
    List<Integer> ports() {
        List<Integer> ports = new ArrayList<>(List.of(Ports.TOPOLOGY));
        if (outsidePort) {
            ports.add(Ports.TOPOLOGY_OUTSIDE);
        }
        ports.remove(/* element */ spec.coordinators().bridgePort());
        return ports;
    }
}
