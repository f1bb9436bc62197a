package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Fake Redis servers that accept the passwords which the Secret had when their pods started. Not thread-safe. */
final class FakeServers extends RedisServers {
    /** The addresses of the servers whose clients were disconnected. */
    final List<String> disconnected = new ArrayList<>();

    private final Map<String, PasswordSecret> secrets = new HashMap<>();

    /** Marks the servers of these pods as running. New servers get the passwords of this Secret. */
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

    @Override
    void disconnectClients(String address, List<String> passwords, Optional<String> authority) {
        disconnected.add(address);
    }
}
