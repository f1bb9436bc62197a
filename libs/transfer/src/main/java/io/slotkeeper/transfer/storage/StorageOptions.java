package io.slotkeeper.transfer.storage;

import java.util.Map;
import java.util.Optional;

/**
 * How to reach object storage.
 *
 * @param environment the source of the {@code AWS_*} variables
 * @param endpoint overrides {@code AWS_ENDPOINT_URL}
 * @param pathStyle whether the bucket goes into the path instead of the host name; by default it does if there is an endpoint
 */
public record StorageOptions(Map<String, String> environment, Optional<String> endpoint, Optional<Boolean> pathStyle) {
    /** Leaves out the environment, which holds secrets. */
    @Override
    public String toString() {
        return "StorageOptions";
    }
}
