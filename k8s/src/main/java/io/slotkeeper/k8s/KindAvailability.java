package io.slotkeeper.k8s;

import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.slotkeeper.k8s.api.RedisResource;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether the Kubernetes operator can watch a kind that a later release has added. After an upgrade it may not, because
 * Helm installs no new CRD, and users may maintain the RBAC rules themselves.
 *
 * @param namespaces the watched namespaces; empty for all
 */
record KindAvailability(Class<? extends RedisResource> kind, KubernetesClient client, Set<String> namespaces) {
    private static final Logger LOG = LoggerFactory.getLogger(KindAvailability.class);

    /**
     * Returns whether the CRD is installed and its resources may be listed. Blocks.
     *
     * @throws KubernetesClientException if the API server gives no clear answer
     */
    boolean check() {
        ListOptions one = new ListOptionsBuilder().withLimit(1L).build();
        try {
            if (namespaces.isEmpty()) {
                client.resources(kind).inAnyNamespace().list(one);
            }
            for (String namespace : namespaces) {
                client.resources(kind).inNamespace(namespace).list(one);
            }
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND && e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            return false;
        }
    }

    /** Repeats the check in the background until it succeeds and completes the future, or the future is cancelled. */
    void completeWhenAvailable(CompletableFuture<Void> available, Duration interval) {
        CompletableFuture.delayedExecutor(interval.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> {
                    if (available.isDone()) {
                        return;
                    }
                    if (checkQuietly()) {
                        available.complete(null);
                    } else {
                        completeWhenAvailable(available, interval);
                    }
                });
    }

    private boolean checkQuietly() {
        try {
            return check();
        } catch (KubernetesClientException e) {
            LOG.debug("Cannot check whether {} is installed: {}", kind.getSimpleName(), e.getMessage());
            return false;
        }
    }
}
