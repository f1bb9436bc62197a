package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.Pod;
import io.slotkeeper.k8s.redis.Logins;
import io.slotkeeper.k8s.roll.Roll.Blocked;
import io.slotkeeper.k8s.roll.Roll.Reason;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a pod that starts with the current Secret and the running pods of its shard can authenticate to each
 * other. Both directions matter: a replica authenticates to its primary, and each pod may have either role.
 *
 * <p>The check queries the running servers, so that nothing derived from a password has to be stored.
 */
final class PasswordChange {
    private final PasswordSecret secret;
    private final Optional<String> authority;
    private final Logins logins;

    /**
     * Creates a check for the given Secret.
     *
     * @param authority the CA certificates of the servers; see {@link Logins}
     */
    PasswordChange(PasswordSecret secret, Optional<String> authority, Logins logins) {
        this.secret = secret;
        this.authority = authority;
        this.logins = logins;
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
            Optional<String> used = logins.passwordForOthers(pod.getStatus().getPodIP(), secret.password(), authority);
            if (used.isEmpty()) {
                return notAccepted(
                        name + " does not accept the new password: in the Secret, put the old password"
                                + " back into the key password, and the new one into also-accepted");
            }
            return secret.accepts(used.get())
                    ? Optional.empty()
                    : notAccepted(name + " still authenticates with the old password: keep that password in"
                            + " the key also-accepted of the Secret until every pod is replaced");
        } catch (IOException e) {
            return Optional.of(new Blocked(
                    Reason.ShardNotSafe,
                    "cannot check whether the server in " + name + " accepts the password (" + e.getMessage() + "): the Kubernetes operator must be able to reach port 6379 of the pods"));
        }
    }

    private static Optional<Blocked> notAccepted(String text) {
        return Optional.of(new Blocked(Reason.PasswordNotAccepted, text + "; see the password rotation steps in docs/kubernetes.md"));
    }
}
