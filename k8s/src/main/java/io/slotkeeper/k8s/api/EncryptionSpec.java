package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Objects;

/**
 * The encryption of Slotkeeper's own connections.
 *
 * @param enabled whether agents and coordinators use mutual TLS; null means true
 * @param caSecretName the Secret with the CA that issues the certificates; null for one that the Kubernetes operator creates
 * @param api whether REST, the stream and the bridge use TLS
 */
@ValidationRule(
        value = "!has(self.enabled) || self.enabled || !(self.api || has(self.caSecretName))",
        message = "api and caSecretName need encryption: remove them, or enabled",
        reason = "FieldValueInvalid")
public record EncryptionSpec(
        @JsonPropertyDescription("Whether agents and coordinators use mutual TLS. A change replaces the pods."
                + " Default: true. With false, every pod that reaches them can read and change all data.")
        Boolean enabled,

        @JsonPropertyDescription(
                "Name of a Secret whose tls.crt and tls.key are a CA, as cert-manager writes them for a Certificate"
                        + " with isCA. Default: the Kubernetes operator creates and renews a CA.")
        @Size(min = 1, max = 253)
        String caSecretName,

        @JsonPropertyDescription("Whether the REST API, the stream and the bridge of the coordinators use TLS.")
        @Default("false")
        Boolean api) {
    public EncryptionSpec {
        api = Objects.requireNonNullElse(api, false);
    }

    /** Returns whether the spec turns mutual TLS off. */
    @JsonIgnore
    public boolean isDisabled() {
        return Boolean.FALSE.equals(enabled);
    }
}
