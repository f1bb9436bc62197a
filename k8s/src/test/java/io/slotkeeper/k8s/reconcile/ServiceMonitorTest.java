package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.slotkeeper.k8s.render.ResourceNames;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the ServiceMonitor, whose resource type may not be installed. */
class ServiceMonitorTest extends ReconcilerFixture {
    @Test
    void aMissingPrometheusOperatorStopsNothingElse() {
        api.refuse("PATCH", "/servicemonitors/", 404, "the server could not find the requested resource");
        applySpec("monitoring: {serviceMonitor: true}");
        settle();
        assertThat(status("Degraded")).isEqualTo("True TypeNotInstalled");
        assertThat(status("Ready")).isEqualTo("True AllShardsServe");
        assertThat(redisPods())
                .allSatisfy(
                        pod -> assertThat(pod.getMetadata().getAnnotations()).containsKey(ResourceNames.ZONE));
    }

    @Test
    void aDisabledServiceMonitorIsDeleted() {
        applySpec("monitoring: {serviceMonitor: true}");
        settle();
        assertThat(serviceMonitors()).hasSize(1);
        applySpec("{}");
        reconcileOnce();
        assertThat(serviceMonitors()).isEmpty();
    }

    @Test
    void aServiceMonitorDisabledWhileASecretWasMissingIsDeleted() {
        password("x");
        applySpec("auth: {secretName: pw}\nmonitoring: {serviceMonitor: true}");
        settle();
        api.client().secrets().inNamespace("ns").withName("pw").delete();
        applySpec("auth: {secretName: pw}");
        reconcileOnce();
        assertThat(status("Degraded")).isEqualTo("True SecretMissing");
        password("x");
        reconcileOnce();
        assertThat(serviceMonitors()).isEmpty();
    }

    @Test
    void aServiceMonitorIsAppliedOnlyWhenItDiffers() {
        applySpec("monitoring: {serviceMonitor: true}");
        settle();
        int calls = api.calls().size();
        reconcileOnce();
        assertThat(api.calls().subList(calls, api.calls().size()))
                .as("only reads")
                .allMatch(call -> call.verb().equals("list") || call.verb().equals("get"));
        applySpec("monitoring: {serviceMonitor: true, serviceMonitorLabels: {release: prometheus}}");
        reconcileOnce();
        assertThat(serviceMonitors())
                .singleElement()
                .satisfies(monitor ->
                        assertThat(monitor.getMetadata().getLabels()).containsEntry("release", "prometheus"));
    }

    @Test
    void aServiceMonitorOfAnotherOwnerIsNotChanged() {
        GenericKubernetesResource theirs = api.client()
                .resource(new GenericKubernetesResourceBuilder()
                        .withApiVersion("monitoring.coreos.com/v1")
                        .withKind("ServiceMonitor")
                        .withNewMetadata()
                        .withName("demo")
                        .withNamespace("ns")
                        .endMetadata()
                        .build())
                .create();
        applySpec("{}");
        settle();
        assertThat(serviceMonitors()).containsExactly(theirs);
        applySpec("monitoring: {serviceMonitor: true}");
        reconcileOnce();
        assertThat(serviceMonitors()).containsExactly(theirs);
        assertThat(status("Degraded")).isEqualTo("True NameTaken");
    }

    private List<GenericKubernetesResource> serviceMonitors() {
        return api.client()
                .genericKubernetesResources("monitoring.coreos.com/v1", "ServiceMonitor")
                .inNamespace("ns")
                .list()
                .getItems();
    }
}
