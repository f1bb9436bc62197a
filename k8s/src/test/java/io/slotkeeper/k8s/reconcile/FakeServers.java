package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.Pod;
import io.slotkeeper.k8s.redis.PasswordProbe;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Redis servers that know the passwords which the Secret had when their pods started. Not thread-safe. */
final class FakeServers implements PasswordProbe {
    private final Map<String, PasswordSecret> secrets = new HashMap<>();

    /** Those of these pods run; the ones that are new have this Secret. */
    void started(List<Pod> pods, PasswordSecret secret) {
        pods.forEach(pod -> secrets.putIfAbsent(pod.getStatus().getPodIP(), secret));
    }

    @Override
    public Optional<String> readMasterauth(String address, String password, Optional<String> authority)
            throws IOException {
        if (!secrets.containsKey(address)) {
            throw new IOException("connection refused");
        }
        PasswordSecret secret = secrets.get(address);
        return secret.accepts(password) ? Optional.of(secret.password()) : Optional.empty();
    }
}
