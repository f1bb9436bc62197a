package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The template of Redis pods as release 0.3 rendered it. A StatefulSet keeps it until its spec or an image changes, so that an upgrade
 * of only the Kubernetes operator restarts no pod.
 */
record TemplateOf03(PodTemplateSpec template, String hash) {
    /** Returns the earlier form of a template, if a StatefulSet has exactly that. */
    static Optional<TemplateOf03> ifLive(PodTemplateSpec current, RenderRequest request) {
        PodTemplateSpec template = new PodTemplateSpecBuilder(current).build();
        template.getSpec().getInitContainers().get(0).getVolumeMounts().removeIf(mount -> mount.getName()
                .equals(request.names().dataVolume()));
        // The hash covered the scripts.
        Map<String, String> files =
                RedisConfig.data(request, request.directives().hashed());
        files.put("start.sh", RedisConfig.resource("start-0.3.txt"));
        String hash = Digest.of(List.of(template, files, request.secretDigest()));
        return Optional.of(new TemplateOf03(template, hash))
                .filter(earlier -> request.inherited().templateHashes().contains(hash));
    }
}
