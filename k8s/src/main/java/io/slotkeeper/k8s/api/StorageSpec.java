package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/**
 * The persistent volume of each Redis pod.
 *
 * @param size the size of each volume, for example {@code 10Gi}
 * @param storageClassName the storage class; null for the default class
 */
@ValidationRule(
        value = "has(self.storageClassName) == has(oldSelf.storageClassName)",
        message = "the storage class of a volume cannot be changed",
        fieldPath = ".storageClassName",
        reason = "FieldValueForbidden")
public record StorageSpec(
        @JsonPropertyDescription(
                "Size of each volume, for example 10Gi. Can be increased if the storage class allows volume expansion.")
        @Required
        @Size(max = 20)
        @Pattern("^[1-9][0-9]*(Mi|Gi|Ti)$")
        @ValidationRule(
                value = "quantity(self).compareTo(quantity(oldSelf)) >= 0",
                message = "a volume cannot shrink: keep the size, or create another resource",
                reason = "FieldValueInvalid")
        String size,

        @JsonPropertyDescription("Storage class of the volumes. Cannot be changed later."
                + " Default: the default storage class of the Kubernetes cluster.")
        @Size(max = 253)
        @ValidationRule(
                value = "self == oldSelf",
                message = "the storage class of a volume cannot be changed",
                reason = "FieldValueForbidden")
        String storageClassName) {}
