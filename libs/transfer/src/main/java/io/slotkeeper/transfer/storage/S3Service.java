package io.slotkeeper.transfer.storage;

import java.util.Optional;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * A client, and the settings that messages name.
 *
 * @param patientClient a client that waits for a response up to the storage timeout
 * @param endpoint the URL of the server; empty for Amazon S3
 * @param configured whether an endpoint or a region was given
 * @param credentials where the credentials come from
 */
record S3Service(
        S3Client client,
        S3Client patientClient,
        Optional<String> endpoint,
        String region,
        boolean configured,
        String credentials) {
    @Override
    public String toString() {
        return endpoint.orElse("Amazon S3 in " + region);
    }
}
