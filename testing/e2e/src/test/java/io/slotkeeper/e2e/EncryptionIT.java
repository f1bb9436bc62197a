package io.slotkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.certs.Credential;
import io.slotkeeper.certs.Pem;
import io.slotkeeper.net.PemCertificates;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EncryptionIT extends KubernetesTest {
    private static final Duration MONTH = Duration.ofDays(30);

    @Test
    void aRunningGroupSwitchesEncryptionOnWithoutLosingAWrite() {
        Cluster group = new Cluster(namespace, "demo", true);
        group.apply("storage: {size: 1Gi}, failover: {leaseMillis: 3000}, encryption: {enabled: false}");
        ClientPod client = new ClientPod(group);
        group.awaitSettled();
        assertThat(namespace.metrics("demo-group-0", 8081)).doesNotContain("slotkeeper_certificate_left_seconds");

        client.losesNothingDuring("switching encryption on", () -> {
            Set<String> before = group.uids("redis");
            group.patch("encryption: {enabled: true, api: true}");
            group.awaitReplaced(before);
        });

        group.pods("redis")
                .keySet()
                .forEach(pod ->
                        assertThat(namespace.metrics(pod, 8081)).contains("slotkeeper_certificate_left_seconds"));
        assertThat(namespace.kubectl("exec demo-group-coordinator-0 -- slotkeeper status -o json"))
                .contains("https://");
        client.losesNothingDuring("pod deletion", () -> {
            String primary = group.primary();
            String uid = Cluster.uid(group.pods("redis").get(primary));
            namespace.kubectl("delete pod " + primary);
            group.awaitReplaced(Set.of(uid));
            assertThat(group.primary()).isNotEqualTo(primary);
        });
    }

    /** The Secrets have the keys that cert-manager writes. */
    @Test
    void clientsAreDirectedToNamesThatTheCertificateHas() throws GeneralSecurityException {
        Credential authority = Credential.newAuthority("CN=company", Instant.now(), MONTH);
        String domain = "demo-nodes." + namespace.name() + ".svc";
        secret("ca", authority, authority);
        secret("tls", authority.issue("CN=redis", List.of("*." + domain), Instant.now(), MONTH), authority);
        cluster.apply(SMALL_SAMPLE
                + ", shards: 2, replicasPerShard: 0, tls: {secretName: tls}, encryption: {caSecretName: ca}");
        cluster.awaitSettled();

        for (String server : List.of("-h demo", "-h demo-stream -p 26379")) {
            assertThat(redisCli(server + " cluster slots").lines())
                    .contains("demo-shard-0-0." + domain, "demo-shard-1-0." + domain);
        }
        assertThat(redisCli("-h demo -c set a 1") + redisCli("-h demo -c set b 1"))
                .isEqualTo("OKOK");
        String issued = new String(
                Base64.getDecoder()
                        .decode(namespace
                                .get("secret demo-agent-cert")
                                .at("/data/tls.crt")
                                .asText()),
                StandardCharsets.US_ASCII);
        assertThat(authority.hasIssued(PemCertificates.parse("tls.crt", issued).get(0)))
                .isTrue();

        namespace.kubectl("scale rdc demo --replicas=1");
        cluster.await(
                "there is one shard", () -> cluster.status().path("shards").size() == 1);
        assertThat(redisCli("-h demo-shard-0-0." + domain + " dbsize")).isEqualTo("2");
    }

    private String redisCli(String arguments) {
        return cluster.redisCli("demo-shard-0-0", "--tls --cacert /etc/slotkeeper/tls/ca.crt " + arguments);
    }

    private void secret(String name, Credential credential, Credential authority) throws GeneralSecurityException {
        namespace.secret(
                name,
                Map.of(
                        "tls.crt",
                        Pem.of(List.of(credential.certificate())),
                        "tls.key",
                        Pem.of(credential.key()),
                        "ca.crt",
                        Pem.of(List.of(authority.certificate()))));
    }
}
