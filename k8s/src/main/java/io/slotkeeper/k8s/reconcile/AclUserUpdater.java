package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.Secret;
import io.slotkeeper.k8s.api.UserSpec;
import io.slotkeeper.k8s.coordinators.CoordinatorApi;
import io.slotkeeper.k8s.coordinators.CoordinatorsException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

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

    private final Function<String, Optional<Secret>> secrets;
    private final CoordinatorApi coordinators;
    private final SortedSet<String> recordedNames;
    private final List<String> problems = new ArrayList<>();

    /**
     * Creates an instance for one reconciliation.
     *
     * @param recordedNames the names that earlier reconciliations have recorded in the status
     */
    AclUserUpdater(
            Function<String, Optional<Secret>> secrets, CoordinatorApi coordinators, Collection<String> recordedNames) {
        this.secrets = secrets;
        this.coordinators = coordinators;
        this.recordedNames = new TreeSet<>(recordedNames);
    }

    /**
     * Applies the given users, and removes the recorded users that are not among them.
     *
     * @param persistNames persists the names; called if there are new names, before those users are created
     * @return the names to record from now on
     */
    List<String> apply(List<UserSpec> users, Consumer<List<String>> persistNames) {
        SortedMap<String, String> rules = new TreeMap<>();
        for (UserSpec user : users) {
            Optional<Secret> secret = secrets.apply(user.secretName());
            PasswordSecret.problem("secretName", user.secretName(), secret)
                    .ifPresentOrElse(
                            problem -> problems.add("user " + user.name() + ": " + problem),
                            () -> rules.put(
                                    user.name(), user.rules() + new PasswordSecret(secret.orElseThrow()).hashes()));
        }
        List<String> before = List.copyOf(recordedNames);
        if (recordedNames.addAll(rules.keySet())) {
            persistNames.accept(List.copyOf(recordedNames));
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
        return List.copyOf(recordedNames);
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

    /** Returns a message for each user that could not be applied or removed. */
    List<String> problems() {
        return problems;
    }
}
