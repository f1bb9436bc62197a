package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import org.junit.jupiter.api.Test;

/** Tests requests that the API server refuses. */
class RefusedCallsTest extends ReconcilerFixture {
    @Test
    void missingPermissionsAreReportedUntilTheyAreGranted() {
        applySpec("{}");
        api.refuse("PATCH", "/statefulsets/", 403, "statefulsets.apps is forbidden: no rights");
        reconcileOnce();
        assertThat(status("Degraded")).isEqualTo("True NotPermitted");
        assertThat(condition("Degraded").getMessage()).contains("statefulsets.apps is forbidden");
        api.refuseNothing();
        settle();
        assertThat(status("Degraded")).isEqualTo("False AsExpected");
    }

    @Test
    void aConflictOnAPodDoesNotDegradeTheCluster() {
        applySpec("{}");
        reconcileOnce();
        pods.run();
        api.refuse("PATCH", "/pods/", 409, "Precondition failed: UID in precondition");
        reconcileOnce();
        assertThat(status("Degraded")).isEqualTo("False AsExpected");
        api.refuseNothing();
        settle();

        api.refuse("DELETE", "/pods/", 409, "the object has been modified");
        applySpec("redis: {image: 'redis:8'}");
        reconcileOnce();
        assertThat(status("Degraded")).isEqualTo("False AsExpected");
        assertThat(cluster().getStatus().update())
                .as("the pod was not replaced")
                .isEmpty();
        api.refuseNothing();
        reconcileOnce();
        assertThat(redisPods()).hasSize(5);
    }

    @Test
    void anExceededQuotaIsNotReportedAsAMissingPermission() {
        applySpec("{}");
        api.refuse(
                "PATCH", "/services/", 403, "services \"demo\" is forbidden: exceeded quota: small, used: services=5");
        reconcileOnce();
        assertThat(status("Degraded")).isEqualTo("True QuotaExceeded");
        api.refuseNothing();
        pods.breakPod("demo-shard-0-1");
        reconcileOnce();
        pods.run();
        api.client().pods().inNamespace("ns").withName("demo-shard-0-1").delete();
        StatefulSet set = shardSets().stream()
                .filter(each -> each.getMetadata().getName().equals("demo-shard-0"))
                .findFirst()
                .orElseThrow();
        event(set, "SuccessfulCreate", "create Pod demo-shard-0-0 in StatefulSet demo-shard-0 successful", "10:00:09Z");
        event(set, "FailedCreate", "create Pod demo-shard-0-1 failed: exceeded quota: small", "10:00:08Z");
        event(set, "FailedCreate", "create Pod demo-shard-0-1 failed: an older reason", "10:00:07Z");
        reconcileOnce();
        assertThat(condition("Progressing").getMessage())
                .endsWith("demo-shard-0 has 1 of 2 pods ready, and 1 not created yet: create Pod demo-shard-0-1 failed:"
                        + " exceeded quota: small");
    }

    private void event(StatefulSet about, String reason, String message, String time) {
        api.client()
                .resource(new EventBuilder()
                        .withNewMetadata()
                        .withName("event-" + time.substring(0, 8).replace(":", ""))
                        .withNamespace("ns")
                        .endMetadata()
                        .withNewInvolvedObject()
                        .withUid(about.getMetadata().getUid())
                        .endInvolvedObject()
                        .withReason(reason)
                        .withMessage(message)
                        .withLastTimestamp("2026-11-25T" + time)
                        .build())
                .create();
    }

    @Test
    void aRefusedChangeIsReported() {
        applySpec("{}");
        settle();
        api.refuse("PATCH", "/statefulsets/demo-shard-0", 422, "spec: Forbidden: updates to statefulset spec");
        applySpec("redis: {image: 'redis:8'}");
        reconcileOnce();
        assertThat(status("Degraded")).isEqualTo("True RefusedByApiServer");
        assertThat(status("Ready")).isEqualTo("True AllShardsServe");
    }
}
