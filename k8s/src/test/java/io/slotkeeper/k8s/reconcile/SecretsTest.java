package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.slotkeeper.k8s.render.ApiTokens;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests which passwords, certificates and tokens the user must provide, and how they are rotated. */
class SecretsTest extends ReconcilerFixture {
    @Test
    void aPasswordIsRolledOutInThreeSteps() {
        password("old");
        applySpec("auth: {secretName: pw}");
        settle();
        passwords("old", "new");
        assertAllPodsAreReplaced();
        passwords("new", "old");
        assertAllPodsAreReplaced();
        password("new");
        assertAllPodsAreReplaced();
        assertThat(coordinators.switchovers()).hasSize(9);
    }

    private void assertAllPodsAreReplaced() {
        Map<String, String> before = uids();
        for (int i = 0; i < 30 && uids().values().stream().anyMatch(before::containsValue); i++) {
            reconcileOnce();
            pods.run();
        }
        settle();
        assertThat(uids().values()).hasSize(6).doesNotContainAnyElementsOf(before.values());
        assertThat(status("UpdateBlocked")).isEqualTo("False AsExpected");
    }

    /** New pods could not authenticate to their primaries, and old pods could not authenticate to new primaries. */
    @Test
    void aPasswordThatRunningServersDoNotKnowIsNotRolledOut() {
        password("old");
        applySpec("auth: {secretName: pw}");
        settle();
        Map<String, String> before = uids();
        password("new");
        settle();
        assertThat(uids()).isEqualTo(before);
        assertThat(status("Ready")).isEqualTo("True AllShardsServe");
        assertThat(status("UpdateBlocked")).isEqualTo("True PasswordNotAccepted");
        assertThat(condition("UpdateBlocked").getMessage())
                .contains(" does not accept the new password: in the Secret, put the old password back")
                .doesNotContain("'new'", "'old'");

        passwords("old", "new");
        assertAllPodsAreReplaced();
        password("new");
        settle();
        assertThat(status("UpdateBlocked")).isEqualTo("True PasswordNotAccepted");
        assertThat(condition("UpdateBlocked").getMessage())
                .contains(" still authenticates with the old password: keep that password in the key also-accepted");
    }

    @Test
    void theApiTokenIsGeneratedOnceAndNeverOverwritten() {
        applySpec("{}");
        settle();
        Secret generated = tokens().get();
        String token = ApiTokens.admin(generated).orElseThrow();
        assertThat(token).hasSize(64);
        assertThat(new String(Base64.getDecoder().decode(generated.getData().get("tokens")), StandardCharsets.US_ASCII))
                .isEqualTo("admin " + token + "\nread *\n");
        assertThat(generated.hasOwnerReferenceFor(cluster())).isTrue();
        reconcileOnce();
        assertThat(tokens().get().getData()).isEqualTo(generated.getData());

        tokens().edit(secret ->
                new SecretBuilder(secret).removeFromData("admin").build());
        reconcileOnce();
        assertThat(status("Degraded")).isEqualTo("True SecretMissing");
        assertThat(condition("Degraded").getMessage())
                .contains("demo-api lacks admin")
                .doesNotContain(token);
    }

    private Resource<Secret> tokens() {
        return api.client().secrets().inNamespace("ns").withName("demo-api");
    }

    @Test
    void aMissingCertificateIsReportedAndNothingIsCreated() {
        applySpec("tls: {secretName: certs}");
        reconcileOnce();
        assertThat(status("Degraded")).isEqualTo("True SecretMissing");
        assertThat(condition("Degraded").getMessage())
                .contains("tls.secretName is certs, but there is no such Secret: create it");
        certificates("tls.crt");
        reconcileOnce();
        assertThat(condition("Degraded").getMessage()).contains("the Secret certs lacks tls.key and ca.crt");
        assertThat(api.client().apps().statefulSets().inNamespace("ns").list().getItems())
                .isEmpty();
        certificates("tls.crt", "tls.key", "ca.crt");
        settle();
        assertThat(status("Ready")).isEqualTo("True AllShardsServe");
    }

    private void certificates(String... keys) {
        api.client()
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName("certs")
                        .withNamespace("ns")
                        .endMetadata()
                        .withData(Arrays.stream(keys).collect(Collectors.toMap(key -> key, key -> "UEVN")))
                        .build())
                .createOr(resource -> resource.update());
    }

    @Test
    void aMissingPasswordIsReportedAndNothingIsCreated() {
        applySpec("auth: {secretName: pw}");
        reconcileOnce();
        assertThat(status("Degraded")).isEqualTo("True SecretMissing");
        assertThat(condition("Degraded").getMessage()).contains("there is no such Secret: create it");
        assertThat(api.client().apps().statefulSets().inNamespace("ns").list().getItems())
                .isEmpty();
        password("");
        reconcileOnce();
        assertThat(condition("Degraded").getMessage()).contains("missing or empty");
        password("x");
        settle();
        assertThat(status("Degraded")).isEqualTo("False AsExpected");
        assertThat(status("Ready")).isEqualTo("True AllShardsServe");
    }

    @Test
    void anApplicationsSecretIsNeverAdvisedAway() {
        api.client()
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName("demo-api")
                        .withNamespace("ns")
                        .endMetadata()
                        .addToData("key", "bWluZQ==")
                        .build())
                .create();
        applySpec("{}");

        reconcileOnce();

        assertThat(status("Degraded")).isEqualTo("True NameTaken");
        assertThat(condition("Degraded").getMessage()).contains("another name").doesNotContain("delete");
    }
}
