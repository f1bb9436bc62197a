package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The resources that the Kubernetes operator of release 0.4.0 (commit 9e22e78f) wrote. Never change or regenerate the
 * files: a failure with them means that an upgrade from that release is broken.
 *
 * <p>That commit's reconcilers ran against the mock API server until they had settled. Each file has the custom resource
 * with its status, followed by all that was created for it except pods. The keys in the Secrets protect nothing.
 *
 * @param created the resources as the API server has stored them
 */
record GoldenResources(KubernetesClient client, List<HasMetadata> created) {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/0.4.0");

    /** Creates the resources of a file. The API server assigns new UIDs, so the owner references are adjusted. */
    static GoldenResources create(KubernetesClient client, String file, Class<? extends HasMetadata> kind)
            throws IOException {
        KubernetesSerialization serialization = client.getKubernetesSerialization();
        Map<String, String> newUids = new HashMap<>();
        List<HasMetadata> created = new ArrayList<>();
        for (String document : Files.readString(GOLDEN.resolve(file)).split("(?m)^---\n", -1)) {
            if (document.isEmpty()) {
                continue;
            }
            HasMetadata resource =
                    created.isEmpty() ? serialization.unmarshal(document, kind) : serialization.unmarshal(document);
            resource.getMetadata().getOwnerReferences().forEach(owner -> owner.setUid(newUids.get(owner.getUid())));
            String uid = resource.getMetadata().getUid();
            HasMetadata stored = client.resource(resource).create();
            newUids.put(uid, stored.getMetadata().getUid());
            if (created.isEmpty()) {
                resource.setMetadata(stored.getMetadata());
                client.resource(resource).updateStatus();
            }
            created.add(stored);
        }
        return new GoldenResources(client, created);
    }

    /**
     * Asserts that no resource was deleted or replaced, that the Secrets have their content, and that no field of a
     * StatefulSet has changed that Kubernetes refuses to change.
     */
    void assertKept() {
        assertThat(created).hasAtLeastOneElementOfType(Secret.class).hasAtLeastOneElementOfType(StatefulSet.class);
        for (HasMetadata before : created) {
            HasMetadata after = client.resource(before).require();
            assertThat(after.getMetadata().getUid())
                    .isEqualTo(before.getMetadata().getUid());
            if (before instanceof Secret secret) {
                assertThat(((Secret) after).getData()).containsAllEntriesOf(secret.getData());
            } else if (before instanceof StatefulSet set) {
                assertThat(immutableFields((StatefulSet) after)).isEqualTo(immutableFields(set));
            }
        }
    }

    private static StatefulSetSpec immutableFields(StatefulSet set) {
        return set.getSpec()
                .edit()
                .withTemplate(null)
                .withUpdateStrategy(null)
                .withMinReadySeconds(null)
                .withPersistentVolumeClaimRetentionPolicy(null)
                .build();
    }
}
