package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.client.KubernetesClientException;

/**
 * Maps an error of the API server to a condition reason that users can look up.
 *
 * <pre>
 * status    reason              meaning
 * 401, 403  QuotaExceeded       the message mentions a quota
 *           VolumeCannotGrow    the message says that the storage class does not support resizing
 *           NotPermitted        any other message: the Kubernetes operator lacks a permission
 * 404       TypeNotInstalled    the API server does not know the resource type
 * 422       RefusedByApiServer  the resource is invalid, for example because an immutable field changed
 * other     ApiServerFailed
 * </pre>
 */
final class ApiServerErrors {
    private ApiServerErrors() {}

    static String reason(KubernetesClientException e) {
        return switch (e.getCode()) {
            case 401, 403 -> ofForbidden(String.valueOf(e.getMessage()));
            case 404 -> "TypeNotInstalled";
            case 422 -> "RefusedByApiServer";
            default -> "ApiServerFailed";
        };
    }

    /** Classifies by message, because admission controllers and RBAC reject requests with the same status code. */
    private static String ofForbidden(String message) {
        if (message.contains("exceeded quota") || message.contains("failed quota")) {
            return "QuotaExceeded";
        }
        return message.contains("must support resize") ? "VolumeCannotGrow" : "NotPermitted";
    }
}
