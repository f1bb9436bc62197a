package io.slotkeeper.k8s.install;

import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import java.util.List;

/**
 * The RBAC rules of the Kubernetes operator. A test checks that these rules allow every API call of the operator, and
 * that every rule is needed.
 */
public final class OperatorRights {
    /**
     * The verbs for resources that the operator manages. Server-side apply needs {@code patch}, and {@code create} for
     * a new resource. Before creating one, the operator uses {@code get} to check that the name is free.
     */
    private static final String[] APPLY = {"get", "list", "watch", "create", "patch", "delete"};

    private OperatorRights() {}

    /** Returns the rules for every watched namespace. */
    public static List<PolicyRule> clusterRules() {
        return List.of(
                rule(
                        "slotkeeper.io",
                        List.of("redisclusters", "redisgroups", "rediscoordinatorsets"),
                        "get",
                        "list",
                        "watch"),
                rule(
                        "slotkeeper.io",
                        List.of("redisclusters/status", "redisgroups/status", "rediscoordinatorsets/status"),
                        "patch"),
                // Some API servers require this permission to set owner references with blockOwnerDeletion.
                rule(
                        "slotkeeper.io",
                        List.of(
                                "redisclusters/finalizers",
                                "redisgroups/finalizers",
                                "rediscoordinatorsets/finalizers"),
                        "update"),
                rule("apps", List.of("statefulsets"), APPLY),
                rule("", List.of("configmaps", "services", "serviceaccounts"), APPLY),
                rule("policy", List.of("poddisruptionbudgets"), APPLY),
                rule("networking.k8s.io", List.of("networkpolicies"), APPLY),
                rule("batch", List.of("cronjobs"), APPLY),
                // The operator runs the bootstrap Job, and reports the result of the last backup.
                rule("batch", List.of("jobs"), "list", "watch", "create", "delete"),
                // The StatefulSets create the pods. The operator annotates them with their zone and replaces them.
                rule("", List.of("pods"), "get", "list", "watch", "patch", "delete"),
                // The StatefulSets create the claims. The operator annotates and expands them, and deletes those of
                // removed pods.
                rule("", List.of("persistentvolumeclaims"), "list", "patch", "delete"),
                // Secrets are read by name only: those that a spec refers to, and those with the tokens
                // and certificates that the operator creates and renews.
                rule("", List.of("secrets"), "get", "create", "update"),
                rule("", List.of("nodes"), "get"),
                rule("", List.of("events"), "list", "create"),
                rule("monitoring.coreos.com", List.of("servicemonitors"), "get", "create", "patch", "delete"));
    }

    /** Returns those of the {@link #clusterRules} that a Role can grant. */
    static List<PolicyRule> namespaceRules() {
        return clusterRules().stream()
                .filter(rule -> !rule.getResources().contains("nodes"))
                .toList();
    }

    /**
     * Returns the rules for leader election in the operator's own namespace. JOSDK checks for the {@code update}
     * permission but then uses {@code patch}.
     */
    public static List<PolicyRule> leaderElectionRules() {
        return List.of(rule("coordination.k8s.io", List.of("leases"), "get", "create", "update", "patch"));
    }

    /** Returns the rules for users who have the {@code view} role in a namespace. */
    static List<PolicyRule> viewRules() {
        return List.of(rule(
                "slotkeeper.io",
                List.of(
                        "redisclusters",
                        "redisclusters/status",
                        "redisclusters/scale",
                        "redisgroups",
                        "rediscoordinatorsets",
                        "redisgroups/status",
                        "rediscoordinatorsets/status",
                        "redisgroups/scale"),
                "get",
                "list",
                "watch"));
    }

    /** Returns the additional rules for users who have the {@code edit} role in a namespace. */
    static List<PolicyRule> editRules() {
        return List.of(
                rule(
                        "slotkeeper.io",
                        List.of("redisclusters", "redisgroups", "rediscoordinatorsets"),
                        "create",
                        "update",
                        "patch",
                        "delete",
                        "deletecollection"),
                rule("slotkeeper.io", List.of("redisclusters/scale", "redisgroups/scale"), "update", "patch"));
    }

    private static PolicyRule rule(String group, List<String> resources, String... verbs) {
        return new PolicyRuleBuilder()
                .withApiGroups(group)
                .withResources(resources)
                .withVerbs(verbs)
                .build();
    }
}
