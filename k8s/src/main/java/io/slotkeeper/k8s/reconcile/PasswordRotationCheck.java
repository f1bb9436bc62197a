package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.Pod;
import io.slotkeeper.k8s.redis.PasswordProbe;
import io.slotkeeper.k8s.roll.RollPlan.Blocked;
import io.slotkeeper.k8s.roll.RollPlan.Reason;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a pod that starts with the current Secret and the running pods of its shard can authenticate to each
 * other. Both directions matter: a replica authenticates to its primary, and each pod may have either role.
 *
 * <p>The check queries the running servers, so that nothing derived from a password has to be stored.
 */
final class PasswordRotationCheck {
    private final PasswordSecret secret;
    private final Optional<String> caCertificates;
    private final PasswordProbe passwordProbe;

    /**
     * Creates a check for the given Secret.
     *
     * @param caCertificates the CA certificates of the servers; see {@link PasswordProbe}
     */
    PasswordRotationCheck(PasswordSecret secret, Optional<String> caCertificates, PasswordProbe passwordProbe) {
        this.secret = secret;
        this.caCertificates = caCertificates;
        this.passwordProbe = passwordProbe;
    }

    /**
     * Returns why the update must wait and how to fix it, or empty if all of these pods are compatible with new pods.
     */
    Optional<Blocked> problem(List<Pod> running) {
        return running.stream().flatMap(pod -> problem(pod).stream()).findFirst();
    }

    private Optional<Blocked> problem(Pod pod) {
        String name = pod.getMetadata().getName();
        try {
            Optional<String> masterauth =
                    passwordProbe.readMasterauth(pod.getStatus().getPodIP(), secret.password(), caCertificates);
            if (masterauth.isEmpty()) {
                return notAccepted(name + " does not accept the new password: in the Secret, put the old password"
                        + " back into the key password, and the new one into also-accepted");
            }
            return secret.accepts(masterauth.get())
                    ? Optional.empty()
                    : notAccepted(name + " still authenticates with the old password: keep that password in"
                            + " the key also-accepted of the Secret until every pod is replaced");
        } catch (IOException e) {
            return Optional.of(new Blocked(
                    Reason.ShardNotSafe,
                    "cannot check whether the server in " + name + " accepts the password (" + e.getMessage()
                            + "): the Kubernetes operator must be able to reach port 6379 of the pods"));
        }
    }

    private static Optional<Blocked> notAccepted(String text) {
        return Optional.of(new Blocked(
                Reason.PasswordNotAccepted, text + "; see the password rotation steps in docs/kubernetes/security.md"));
    }
}
