package io.slotkeeper.transfer.storage;

import io.slotkeeper.commandline.CaFile;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.AwsProfileRegionProvider;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** Configures the S3 client from the variables that the AWS CLI uses. */
final class S3Clients {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(60);

    private final StorageOptions options;

    private S3Clients(StorageOptions options) {
        this.options = options;
    }

    /** Creates a client. Throws a {@link CommandFailure} if the settings are invalid or there are no credentials. */
    static S3Client create(StorageOptions options) {
        return new S3Clients(options).build();
    }

    private S3Client build() {
        Optional<URI> endpoint = options.endpoint()
                .or(() -> variable("AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL"))
                .map(S3Clients::endpoint);
        S3ClientBuilder builder = S3Client.builder()
                .credentialsProvider(credentials())
                .region(region())
                .httpClientBuilder(http())
                .crossRegionAccessEnabled(endpoint.isEmpty())
                .forcePathStyle(options.pathStyle().orElse(endpoint.isPresent()))
                // Many S3-compatible servers reject the SDK's trailing checksums. Uploads carry Content-MD5 instead.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false));
        endpoint.ifPresent(builder::endpointOverride);
        return builder.build();
    }

    /** Returns the first of these variables that is set. Values from files often end with a line break. */
    private Optional<String> variable(String... names) {
        return Stream.of(names)
                .map(name -> options.environment().getOrDefault(name, "").strip())
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    private static URI endpoint(String url) {
        if (!url.matches("(?i)https?://[\\w.\\[\\]:-]+(/[\\w./-]*)?")) {
            // The URL is not repeated because it may contain a password.
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "The S3 endpoint must be a URL such as https://storage.example.com:9000, without a user name or password.");
        }
        return URI.create(url);
    }

    private Region region() {
        return variable("AWS_REGION", "AWS_DEFAULT_REGION").map(Region::of).orElseGet(() -> {
            try {
                return new AwsProfileRegionProvider().getRegion();
            } catch (SdkException e) {
                // AWS redirects to the bucket's region, and most other servers ignore the region.
                return Region.US_EAST_1;
            }
        });
    }

    private AwsCredentialsProvider credentials() {
        Optional<String> id = variable("AWS_ACCESS_KEY_ID");
        Optional<String> secret = variable("AWS_SECRET_ACCESS_KEY");
        if (id.isPresent() && secret.isPresent()) {
            return StaticCredentialsProvider.create(variable("AWS_SESSION_TOKEN")
                    .<AwsCredentials>map(token -> AwsSessionCredentials.create(id.get(), secret.get(), token))
                    .orElseGet(() -> AwsBasicCredentials.create(id.get(), secret.get())));
        }
        AwsCredentialsProviderChain.Builder chain = AwsCredentialsProviderChain.builder()
                .addCredentialsProvider(WebIdentityTokenFileCredentialsProvider.create())
                .addCredentialsProvider(ProfileCredentialsProvider.create())
                .addCredentialsProvider(ContainerCredentialsProvider.create());
        // Outside EC2 the metadata address belongs to something else or drops packets, so it is contacted only on
        // request.
        if (variable("AWS_EC2_METADATA_DISABLED")
                .filter("false"::equalsIgnoreCase)
                .isPresent()) {
            chain.addCredentialsProvider(InstanceProfileCredentialsProvider.create());
        }
        AwsCredentialsProvider provider = chain.build();
        try {
            provider.resolveCredentials();
            return provider;
        } catch (SdkException e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "No usable S3 credentials were found. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or AWS_PROFILE; for the role of an"
                            + " EC2 instance set AWS_EC2_METADATA_DISABLED=false. For other storage, use a pipe: `backup --to -` and `restore -`.",
                    e);
        }
    }

    private UrlConnectionHttpClient.Builder http() {
        UrlConnectionHttpClient.Builder http = UrlConnectionHttpClient.builder()
                .connectionTimeout(CONNECT_TIMEOUT)
                .socketTimeout(READ_TIMEOUT);
        variable("AWS_CA_BUNDLE")
                .map(Path::of)
                .map(S3Clients::trust)
                .ifPresent(managers -> http.tlsTrustManagersProvider(() -> managers));
        return http;
    }

    private static TrustManager[] trust(Path bundle) {
        try {
            return CaFile.read(bundle);
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "AWS_CA_BUNDLE must name a file of PEM certificates; " + bundle + " cannot be used: " + e + ".",
                    e);
        }
    }
}
