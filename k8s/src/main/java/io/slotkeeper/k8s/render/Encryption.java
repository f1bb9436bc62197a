package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Renders mutual TLS between agents and coordinators. A process with certificates cannot talk to one without, so a running resource
 * changes in two steps: a rolling update adds the files, and then all processes restart within their pods; see {@code EncryptionSwitch}.
 */
public enum Encryption {
    OFF,
    /** The pods have the certificates, and the annotation {@link #PLAINTEXT}. */
    PREPARED,
    ON;

    /** While this annotation of a pod is {@code true}, its process does not use its certificates. */
    public static final String PLAINTEXT = "slotkeeper.io/plaintext";

    static final String CA_FILE = "/etc/slotkeeper/encryption/" + Pods.CA_FILE;

    private static final String DIR = "/etc/slotkeeper/encryption";
    private static final String VOLUME = "slotkeeper-encryption";
    private static final String API_CERTIFICATE = "SLOTKEEPER_API_CERT_FILE";

    /** Returns the state of a pod or a pod template. */
    public static Encryption of(ObjectMeta metadata, PodSpec pod) {
        if (pod.getVolumes().stream().noneMatch(volume -> volume.getName().equals(VOLUME))) {
            return OFF;
        }
        return "true".equals(metadata.getAnnotations().get(PLAINTEXT)) ? PREPARED : ON;
    }

    /** Returns whether a coordinator pod serves its API with TLS. */
    public static boolean hasApiTls(Pod pod) {
        return Stream.ofNullable(pod.getSpec())
                .flatMap(spec -> spec.getContainers().stream())
                .flatMap(container -> container.getEnv().stream())
                .anyMatch(variable -> variable.getName().equals(API_CERTIFICATE));
    }

    /** Gives a container of the pod the certificate in a Secret. */
    void addTo(PodSpec pod, Container container, String secret) {
        if (this == OFF) {
            container.getEnv().add(Pods.env("SLOTKEEPER_INSECURE", "true"));
            return;
        }
        pod.getVolumes()
                .add(new VolumeBuilder()
                        .withName(VOLUME)
                        .withNewProjected()
                        .addNewSource()
                        .withNewSecret()
                        .withName(secret)
                        .endSecret()
                        .endSource()
                        .addNewSource()
                        .withNewDownwardAPI()
                        .withItems(Pods.annotationFile("plaintext", PLAINTEXT))
                        .endDownwardAPI()
                        .endSource()
                        .endProjected()
                        .build());
        container.getVolumeMounts().add(Pods.mount(VOLUME, DIR));
        container
                .getEnv()
                .addAll(List.of(
                        Pods.env("SLOTKEEPER_CLUSTER_CA_FILE", CA_FILE),
                        Pods.env("SLOTKEEPER_CLUSTER_CERT_FILE", DIR + "/tls.crt"),
                        Pods.env("SLOTKEEPER_CLUSTER_KEY_FILE", DIR + "/tls.key"),
                        Pods.env("SLOTKEEPER_CLUSTER_PLAINTEXT_FILE", DIR + "/plaintext")));
    }

    /** Adds the annotation to those of a template. It is not part of the hash, so the second step replaces no Redis pod. */
    void annotate(Map<String, String> annotations) {
        if (this == PREPARED) {
            annotations.put(PLAINTEXT, "true");
        }
    }

    /** Makes a coordinator serve its API with its certificate. Commands under {@code kubectl exec} trust it. */
    static void secureApi(Container coordinator, ResourceNames names) {
        coordinator
                .getEnv()
                .addAll(List.of(
                        Pods.env(API_CERTIFICATE, DIR + "/tls.crt"),
                        Pods.env("SLOTKEEPER_API_KEY_FILE", DIR + "/tls.key"),
                        Pods.env("SLOTKEEPER_API_CA_FILE", CA_FILE),
                        Pods.env(
                                "SLOTKEEPER_COORDINATOR",
                                "https://" + names.coordinatorHost("$(POD_NAME)") + ":" + Ports.HTTP)));
        Stream.of(coordinator.getStartupProbe(), coordinator.getReadinessProbe(), coordinator.getLivenessProbe())
                .forEach(probe -> probe.getHttpGet().setScheme("HTTPS"));
    }

    /** Lets the container of a Job verify the API, without giving it a key. */
    static void trustApi(PodSpec pod, String secret) {
        pod.getVolumes().add(Pods.authority(VOLUME, secret));
        pod.getContainers().get(0).getVolumeMounts().add(Pods.mount(VOLUME, DIR));
        pod.getContainers().get(0).getArgs().add("--api-ca-file=" + CA_FILE);
    }
}
