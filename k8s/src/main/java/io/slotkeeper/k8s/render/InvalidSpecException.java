package io.slotkeeper.k8s.render;

/** A spec that cannot be rendered. The message names the field and the reason. */
public final class InvalidSpecException extends RuntimeException {
    InvalidSpecException(String message) {
        super(message);
    }
}
