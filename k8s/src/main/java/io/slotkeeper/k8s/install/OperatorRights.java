package io.slotkeeper.k8s.install;

import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import java.util.List;

/**
 * What the operator may do, and nothing else. A test holds every call of the operator against these rules, and every rule
 * against the calls.
 */
public final class OperatorRights {
    /** Server-side apply is a patch; of what does not exist yet it is a create, too, after a look whether the name is free. */
    private static final String[] APPLY = {"get", "list", "watch", "create", "patch", "delete"};

    private OperatorRights() {}

    /** In every namespace that is looked after. */
    public static List<PolicyRule> everywhere() {
        return List.of(
                rule("slotkeeper.io", List.of("redisclusters"), "get", "list", "watch"),
                rule("slotkeeper.io", List.of("redisclusters/status"), "patch"),
                // For owner references that block the deletion of their owner, where the API server asks for that
                // right.
                rule("slotkeeper.io", List.of("redisclusters/finalizers"), "update"),
                rule("apps", List.of("statefulsets"), APPLY),
                rule("", List.of("configmaps", "services", "serviceaccounts"), APPLY),
                rule("policy", List.of("poddisruptionbudgets"), APPLY),
                rule("networking.k8s.io", List.of("networkpolicies"), APPLY),
                rule("batch", List.of("cronjobs"), APPLY),
                // Jobs are made by their CronJob; the operator tells how the last one ended.
                rule("batch", List.of("jobs"), "list", "watch"),
                // Pods are made by their StatefulSets; the operator tells them their zone and replaces them.
                rule("", List.of("pods"), "get", "list", "watch", "patch", "delete"),
                // Volumes are made by their StatefulSets; the operator makes them larger, and deletes those of removed
                // replicas.
                rule("", List.of("persistentvolumeclaims"), "list", "patch", "delete"),
                // Read one by one, those that a RedisCluster names and that with its tokens, which is made when
                // missing.
                rule("", List.of("secrets"), "get", "create"),
                rule("", List.of("nodes"), "get"),
                rule("", List.of("events"), "list", "create"),
                rule("monitoring.coreos.com", List.of("servicemonitors"), "get", "create", "patch", "delete"));
    }

    /** In the namespace of the operator: its election. JOSDK asks for the right to update and then patches. */
    public static List<PolicyRule> atHome() {
        return List.of(rule("coordination.k8s.io", List.of("leases"), "get", "create", "update", "patch"));
    }

    /** Of users who may look at a namespace. */
    static List<PolicyRule> toView() {
        return List.of(rule(
                "slotkeeper.io",
                List.of("redisclusters", "redisclusters/status", "redisclusters/scale"),
                "get",
                "list",
                "watch"));
    }

    /** Of users who may change a namespace, beside the above. */
    static List<PolicyRule> toEdit() {
        return List.of(
                rule(
                        "slotkeeper.io",
                        List.of("redisclusters"),
                        "create",
                        "update",
                        "patch",
                        "delete",
                        "deletecollection"),
                rule("slotkeeper.io", List.of("redisclusters/scale"), "update", "patch"));
    }

    private static PolicyRule rule(String group, List<String> resources, String... verbs) {
        return new PolicyRuleBuilder()
                .withApiGroups(group)
                .withResources(resources)
                .withVerbs(verbs)
                .build();
    }
}
