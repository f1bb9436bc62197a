package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Renders the PodDisruptionBudgets, the NetworkPolicies and the pods' ServiceAccount. */
record Protection(RenderRequest request, ResourceNames names) {

    /** Returns the pods' ServiceAccount. It has no token and no role, because the pods never call the API server. */
    ServiceAccount account() {
        return new ServiceAccountBuilder()
                .withMetadata(names.metadata(names.account(), names.labels()))
                .withAutomountServiceAccountToken(false)
                .build();
    }

    /**
     * Returns the budget that allows one pod of a shard to be evicted at a time. The next eviction must wait until that
     * pod is back in sync: the selector excludes joining pods, so they count as missing.
     */
    PodDisruptionBudget shardBudget(int shard) {
        PodDisruptionBudget budget = budget(names.shardSet(shard), ResourceNames.REDIS, names.selector(shard));
        budget.getSpec()
                .getSelector()
                .setMatchExpressions(
                        List.of(new LabelSelectorRequirement(ResourceNames.JOINING, "NotIn", List.of("true"))));
        return budget;
    }

    /**
     * Returns the budget that forbids the eviction of joining pods. Such a pod may have become the only holder of its
     * shard's data while the Kubernetes operator was down. A pod that is not ready can always be evicted, so it does
     * not block a node drain.
     */
    PodDisruptionBudget joiningBudget() {
        PodDisruptionBudget budget = budget(names.nodes(), ResourceNames.REDIS, names.selector(ResourceNames.REDIS));
        budget.getSpec().getSelector().getMatchLabels().put(ResourceNames.JOINING, "true");
        budget.getSpec().setMaxUnavailable(new IntOrString(0));
        budget.getSpec().setUnhealthyPodEvictionPolicy("AlwaysAllow");
        return budget;
    }

    /** Returns the budget that allows one coordinator to be evicted at a time. */
    PodDisruptionBudget coordinatorBudget() {
        return budget(names.coordinators(), ResourceNames.COORDINATOR, names.selector(ResourceNames.COORDINATOR));
    }

    private PodDisruptionBudget budget(String name, String component, Map<String, String> selector) {
        return new PodDisruptionBudgetBuilder()
                .withMetadata(names.metadata(name, component))
                .withNewSpec()
                .withMaxUnavailable(new IntOrString(1))
                .withSelector(Pods.matching(selector))
                .endSpec()
                .build();
    }

    /**
     * Returns the NetworkPolicies. Any source may reach the Redis, REST, stream, metrics and topology ports. The
     * cluster's own pods may reach all ports.
     */
    List<NetworkPolicy> policies() {
        int bridge = request.spec().coordinators().bridgePort();
        List<Integer> coordinatorPorts = new ArrayList<>(List.of(Ports.HTTP));
        if (bridge != 0) {
            coordinatorPorts.add(bridge);
        }
        coordinatorPorts.addAll(request.topologyPorts());
        List<Integer> nodePorts = request.spec().monitoring().exporter() == null
                ? List.of(Ports.REDIS, Ports.AGENT_HTTP)
                : List.of(Ports.REDIS, Ports.AGENT_HTTP, Ports.EXPORTER);
        List<NetworkPolicy> policies = new ArrayList<>();
        if (names.hasNodes()) {
            policies.add(policy(names.nodes(), ResourceNames.REDIS, nodePorts));
        }
        if (request.hasOwnCoordinators()) {
            policies.add(policy(names.coordinators(), ResourceNames.COORDINATOR, coordinatorPorts));
        }
        return policies;
    }

    private NetworkPolicy policy(String name, String component, List<Integer> open) {
        List<NetworkPolicyPort> ports = open.stream()
                .map(port -> new NetworkPolicyPort(null, new IntOrString(port), "TCP"))
                .toList();
        return new NetworkPolicyBuilder()
                .withMetadata(names.metadata(name, component))
                .withNewSpec()
                .withPodSelector(Pods.matching(names.selector(component)))
                .withPolicyTypes("Ingress")
                .withIngress(
                        new NetworkPolicyIngressRule(List.of(), ports),
                        new NetworkPolicyIngressRule(peers(), List.of()))
                .endSpec()
                .build();
    }

    /** All agents of shared coordinators are members of one Hazelcast cluster, and connect to each other. */
    private List<NetworkPolicyPeer> peers() {
        Map<String, String> labels = new LinkedHashMap<>(Map.of(names.ownerLabel(), names.cluster()));
        ResourceNames coordinators = request.coordinatorNames();
        if (!coordinators.hasNodes()) {
            labels.put(ResourceNames.COORDINATOR_SET, coordinators.cluster());
            labels.put(ResourceNames.MEMBER_OF, coordinators.cluster());
        }
        return labels.entrySet().stream()
                .map(label -> new NetworkPolicyPeer(null, null, Pods.matching(Map.ofEntries(label))))
                .toList();
    }
}
