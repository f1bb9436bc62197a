package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.Secret;
import io.slotkeeper.k8s.api.UserSpec;
import io.slotkeeper.k8s.coordinators.CoordinatorApi;
import io.slotkeeper.k8s.coordinators.CoordinatorsException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Applies the ACL users of the spec as managed users, and removes those that the spec no longer lists.
 *
 * <p>Every reconciliation sends all users, and the coordinators change nothing if a user is up to date. Users from
 * other sources must not be removed. So the names of the spec's users are recorded in the status before the users are
 * created.
 */
final class AclUserUpdater {
    /**
     * The reason code which guarantees that the user was not created on any node. After any other failure, the user may
     * exist.
     */
    private static final String REFUSED = "DECLARATION_REFUSED";

    private final ClusterActions actions;
    private final CoordinatorApi coordinators;
    private final SortedSet<String> recordedNames;
    private final List<String> problems = new ArrayList<>();

    /** Creates an instance for one reconciliation. */
    AclUserUpdater(ClusterActions actions, CoordinatorApi coordinators) {
        this.actions = actions;
        this.coordinators = coordinators;
        this.recordedNames = new TreeSet<>(actions.report().users());
    }

    /** Applies the users of the spec, removes the recorded users that are not among them, and reports the result. */
    void apply() {
        List<UserSpec> users = actions.spec().users();
        StatusReport report = actions.report();
        SortedMap<String, String> rules = new TreeMap<>();
        for (UserSpec user : users) {
            Optional<Secret> secret = actions.secret(user.secretName());
            PasswordSecret.problem("secretName", user.secretName(), secret)
                    .ifPresentOrElse(
                            problem -> problems.add("user " + user.name() + ": " + problem),
                            () -> rules.put(
                                    user.name(), user.rules() + new PasswordSecret(secret.orElseThrow()).hashes()));
        }
        List<String> before = List.copyOf(recordedNames);
        if (recordedNames.addAll(rules.keySet())) {
            // The regular status write comes only at the end of the reconciliation, and is skipped if the status is
            // unchanged.
            actions.cluster().replaceStatus(report.before().withUsers(List.copyOf(recordedNames)));
            actions.applier().writeStatus(actions.cluster());
        }
        for (Map.Entry<String, String> user : rules.entrySet()) {
            String name = user.getKey();
            Optional<String> failureCode = tryRequest(name, () -> coordinators.declareUser(name, user.getValue()));
            if (failureCode.filter(REFUSED::equals).isPresent() && !before.contains(name)) {
                recordedNames.remove(name);
            }
        }
        List<String> desired = users.stream().map(UserSpec::name).toList();
        recordedNames.removeIf(name -> !desired.contains(name)
                && tryRequest(name, () -> coordinators.removeUser(name)).isEmpty());
        report.users(List.copyOf(recordedNames));
        if (!problems.isEmpty()) {
            report.updateBlocked("UsersNotDeclared", String.join("; ", problems));
        }
    }

    /** Runs a request. Returns the reason code if it fails. */
    private Optional<String> tryRequest(String name, Runnable request) {
        try {
            request.run();
            return Optional.empty();
        } catch (CoordinatorsException e) {
            problems.add("user " + name + ": " + e.getMessage());
            return Optional.of(e.code());
        }
    }
}
