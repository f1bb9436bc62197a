package io.slotkeeper.k8s.mock;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Creates the pods of StatefulSets without running anything. Pods are ready immediately, unless the test specifies
 * otherwise.
 */
public final class PodController {
    private final KubernetesClient client;
    private final Set<String> broken = new HashSet<>();
    private final Set<String> neverReady = new HashSet<>();
    private int addresses;

    /** Creates a controller for the StatefulSets of one namespace. */
    public PodController(KubernetesClient client) {
        this.client = client;
    }

    /** Makes new pods with this name fail to pull their image. */
    public void breakPod(String name) {
        broken.add(name);
    }

    /** Makes new pods with this name run without becoming ready. */
    public void makeNeverReady(String name) {
        neverReady.add(name);
    }

    /** Lets new pods with this name become ready again. */
    public void repairPod(String name) {
        broken.remove(name);
        neverReady.remove(name);
    }

    /** Puts the agent of an existing pod into CrashLoopBackOff while its server keeps running. */
    public void crashAgent(String name) {
        ContainerStatus agent = new ContainerStatusBuilder()
                .withName("agent")
                .withNewState()
                .withNewWaiting("back-off restarting failed container", "CrashLoopBackOff")
                .endState()
                .build();
        change(name, status -> status.setInitContainerStatuses(List.of(agent)));
    }

    /** Marks the agent of an existing pod as running again, with the given restart count. */
    public void restartAgent(String name, int restarts) {
        Pod pod = client.pods().inNamespace("ns").withName(name).require();
        pod.getStatus()
                .setInitContainerStatuses(List.of(new ContainerStatusBuilder()
                        .withName("agent")
                        .withRestartCount(restarts)
                        .build()));
        client.resource(pod).updateStatus();
    }

    /** Marks an existing pod as not ready while its server keeps running. */
    public void loseReadiness(String name) {
        change(name, status -> {});
    }

    private void change(String name, Consumer<PodStatus> more) {
        Pod pod = client.pods().inNamespace("ns").withName(name).require();
        pod.getStatus().getConditions().get(0).setStatus("False");
        pod.getStatus()
                .setContainerStatuses(List.of(new ContainerStatusBuilder()
                        .withName("redis")
                        .withNewState()
                        .withNewRunning()
                        .endRunning()
                        .endState()
                        .build()));
        more.accept(pod.getStatus());
        client.resource(pod).updateStatus();
    }

    /** Creates missing pods and deletes surplus ones. */
    public void run() {
        List<StatefulSet> sets =
                client.apps().statefulSets().inNamespace("ns").list().getItems();
        client.pods().inNamespace("ns").list().getItems().stream()
                .filter(pod -> sets.stream().noneMatch(pod::hasOwnerReferenceFor))
                .forEach(pod -> client.resource(pod).delete());
        List<Pod> pods = client.pods().inNamespace("ns").list().getItems();
        Set<String> wanted = new HashSet<>();
        for (StatefulSet set : sets) {
            int ready = 0;
            for (int i = 0; i < set.getSpec().getReplicas(); i++) {
                String name = set.getMetadata().getName() + "-" + i;
                wanted.add(name);
                if (pods.stream().noneMatch(pod -> pod.getMetadata().getName().equals(name))) {
                    create(set, name);
                }
                ready += isReady(name) ? 1 : 0;
            }
            StatefulSetStatus status = new StatefulSetStatusBuilder()
                    .withReplicas(set.getSpec().getReplicas())
                    .withReadyReplicas(ready)
                    .build();
            if (!status.equals(set.getStatus())) {
                set.setStatus(status);
                client.resource(set).updateStatus();
            }
        }
        pods.stream()
                .filter(pod -> !wanted.contains(pod.getMetadata().getName()))
                .forEach(pod -> client.resource(pod).delete());
    }

    private void create(StatefulSet set, String name) {
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace("ns")
                .withLabels(set.getSpec().getTemplate().getMetadata().getLabels())
                .addToLabels("statefulset.kubernetes.io/pod-name", name)
                .withAnnotations(set.getSpec().getTemplate().getMetadata().getAnnotations())
                .addNewOwnerReference()
                .withApiVersion(set.getApiVersion())
                .withKind(set.getKind())
                .withName(set.getMetadata().getName())
                .withUid(set.getMetadata().getUid())
                .endOwnerReference()
                .endMetadata()
                .withSpec(set.getSpec().getTemplate().getSpec())
                .build();
        pod.getSpec().setNodeName("machine");
        Pod created = client.resource(pod).create();
        addresses++;
        created.setStatus(new PodStatusBuilder()
                .withPodIP("10.0.0." + addresses)
                .withConditions(List.of(new PodConditionBuilder()
                        .withType("Ready")
                        .withStatus(isReady(name) ? "True" : "False")
                        .build()))
                .withContainerStatuses(broken.contains(name) ? List.of(cannotBePulled()) : List.of())
                .build());
        client.resource(created).updateStatus();
    }

    private boolean isReady(String name) {
        return !broken.contains(name) && !neverReady.contains(name);
    }

    private static ContainerStatus cannotBePulled() {
        return new ContainerStatusBuilder()
                .withName("main")
                .withNewState()
                .withNewWaiting("Back-off pulling image", "ImagePullBackOff")
                .endState()
                .build();
    }
}
