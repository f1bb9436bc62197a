package io.slotkeeper.k8s.install;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import io.fabric8.kubernetes.api.model.rbac.Subject;
import io.fabric8.kubernetes.api.model.rbac.SubjectBuilder;
import io.slotkeeper.k8s.render.Images;
import io.slotkeeper.k8s.render.ResourceNames;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The resources that install the Kubernetes operator. The Deployment runs two instances, of which one is the leader.
 *
 * @param namespace the namespace of the operator
 * @param operatorImage the image that runs {@code slotkeeper operator}
 * @param images the default coordinator and agent images
 */
record OperatorResources(String namespace, String operatorImage, Images images) {
    static final String CPU = "100m";
    static final String MEMORY = "256Mi";
    static final String MEMORY_LIMIT = "512Mi";
    private static final String RBAC = "rbac.authorization.k8s.io";
    private static final int REPLICAS = 2;
    private static final int HTTP_PORT = 8080;

    /** Sorted, so that every build generates identical files. */
    private static final Map<String, String> LABELS = Collections.unmodifiableMap(new TreeMap<>(
            Map.of("app.kubernetes.io/name", ResourceNames.MANAGER, "app.kubernetes.io/part-of", "slotkeeper")));

    List<HasMetadata> resources() {
        return List.of(
                new ServiceAccountBuilder().withMetadata(metadata(namespace)).build(),
                new ClusterRoleBuilder()
                        .withMetadata(metadata(null))
                        .withRules(OperatorRights.clusterRules())
                        .build(),
                new ClusterRoleBindingBuilder()
                        .withMetadata(metadata(null))
                        .withNewRoleRef(RBAC, "ClusterRole", ResourceNames.MANAGER)
                        .withSubjects(serviceAccountSubject())
                        .build(),
                new RoleBuilder()
                        .withMetadata(metadata(namespace))
                        .withRules(OperatorRights.leaderElectionRules())
                        .build(),
                new RoleBindingBuilder()
                        .withMetadata(metadata(namespace))
                        .withNewRoleRef(RBAC, "Role", ResourceNames.MANAGER)
                        .withSubjects(serviceAccountSubject())
                        .build(),
                aggregatedRole("view", OperatorRights.viewRules()),
                aggregatedRole("edit", OperatorRights.editRules()),
                deployment());
    }

    /** Returns what replaces the resources without a namespace, for one watched namespace. */
    List<HasMetadata> rightsIn(String watched) {
        ObjectMeta metadata = new ObjectMetaBuilder(metadata(watched))
                .withName(ResourceNames.MANAGER + "-resources")
                .build();
        return List.of(
                new RoleBuilder()
                        .withMetadata(metadata)
                        .withRules(OperatorRights.namespaceRules())
                        .build(),
                new RoleBindingBuilder()
                        .withMetadata(metadata)
                        .withNewRoleRef(RBAC, "Role", metadata.getName())
                        .withSubjects(serviceAccountSubject())
                        .build());
    }

    /**
     * Returns a ClusterRole that Kubernetes aggregates into the built-in role of the given name and into the broader
     * built-in roles. Users who have such a role in a namespace get these rules there.
     */
    private static ClusterRole aggregatedRole(String role, List<PolicyRule> rules) {
        return new ClusterRoleBuilder()
                .withNewMetadata()
                .withName("slotkeeper-" + role)
                .withLabels(LABELS)
                .addToLabels("rbac.authorization.k8s.io/aggregate-to-" + role, "true")
                .endMetadata()
                .withRules(rules)
                .build();
    }

    private Subject serviceAccountSubject() {
        return new SubjectBuilder()
                .withKind("ServiceAccount")
                .withName(ResourceNames.MANAGER)
                .withNamespace(namespace)
                .build();
    }

    private static ObjectMeta metadata(String namespace) {
        return new ObjectMetaBuilder()
                .withName(ResourceNames.MANAGER)
                .withNamespace(namespace)
                .withLabels(LABELS)
                .build();
    }

    private Deployment deployment() {
        return new DeploymentBuilder()
                .withMetadata(metadata(namespace))
                .withNewSpec()
                .withReplicas(REPLICAS)
                .withNewSelector()
                .withMatchLabels(LABELS)
                .endSelector()
                .withNewTemplate()
                .withNewMetadata()
                .withLabels(LABELS)
                .endMetadata()
                .withNewSpec()
                .withServiceAccountName(ResourceNames.MANAGER)
                .withNewSecurityContext()
                // The user comes from the image, so that OpenShift can assign another one.
                .withRunAsNonRoot(true)
                .withNewSeccompProfile()
                .withType("RuntimeDefault")
                .endSeccompProfile()
                .endSecurityContext()
                .addNewContainer()
                .withName("operator")
                .withImage(operatorImage)
                .withImagePullPolicy("IfNotPresent")
                .withArgs(
                        "--coordinator-image=" + images.coordinator(),
                        "--agent-image=" + images.agent(),
                        "--lease-namespace=" + namespace,
                        "--http-port=" + HTTP_PORT)
                .addNewPort()
                .withName("http")
                .withContainerPort(HTTP_PORT)
                .endPort()
                .withNewResources()
                .addToRequests("cpu", new Quantity(CPU))
                .addToRequests("memory", new Quantity(MEMORY))
                .addToLimits("memory", new Quantity(MEMORY_LIMIT))
                .endResources()
                // With its small CPU request, the JVM can take minutes to start on a busy node.
                .withStartupProbe(probe("/health/live", 2, 300))
                .withLivenessProbe(probe("/health/live", 10, 6))
                // An instance that is waiting to be elected already runs its watches, so it is ready too.
                .withReadinessProbe(probe("/health/ready", 5, 3))
                .withNewSecurityContext()
                .withAllowPrivilegeEscalation(false)
                .withReadOnlyRootFilesystem(true)
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities()
                .endSecurityContext()
                .addNewVolumeMount()
                .withName("tmp")
                .withMountPath("/tmp")
                .endVolumeMount()
                .endContainer()
                .addNewVolume()
                .withName("tmp")
                .withNewEmptyDir()
                .endEmptyDir()
                .endVolume()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }

    private static Probe probe(String path, int periodSeconds, int failures) {
        return new ProbeBuilder()
                .withNewHttpGet()
                .withPath(path)
                .withNewPort(HTTP_PORT)
                .endHttpGet()
                .withPeriodSeconds(periodSeconds)
                .withTimeoutSeconds(periodSeconds)
                .withFailureThreshold(failures)
                .build();
    }
}
