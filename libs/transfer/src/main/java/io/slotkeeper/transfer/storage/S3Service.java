package io.slotkeeper.transfer.storage;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.net.PemCertificates;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.AwsProfileRegionProvider;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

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
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    /** The SDK refuses host names with an underscore, so it gets this name, and each request gets the real one. */
    private static final String STAND_IN_HOST = "endpoint.invalid";

    private static final Pattern ENDPOINT =
            Pattern.compile("(?i)(https?)://([\\w.-]+|\\[[\\p{XDigit}:.]+])((?::\\d{1,5})?(?:/[\\w./-]*?)?)/*");

    /**
     * Configures the client from the variables that the AWS CLI uses. Throws a {@link CommandFailure} if the settings are
     * invalid or there are no credentials.
     */
    static S3Service create(StorageOptions options) {
        Optional<Matcher> endpoint = options.endpoint()
                .map(String::strip)
                .or(() -> options.variable("AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL"))
                .map(S3Service::parseEndpoint);
        Optional<Region> configuredRegion = configuredRegion(options);
        // AWS redirects to the bucket's region, and most other servers ignore the region.
        Region region = configuredRegion.orElse(Region.US_EAST_1);
        S3ClientBuilder builder = S3Client.builder()
                .credentialsProvider(credentialsProvider(options))
                .region(region)
                .overrideConfiguration(client -> {
                    // S3Bucket repeats requests itself.
                    client.retryStrategy(AwsRetryStrategy.doNotRetry());
                    endpoint.ifPresent(url -> client.addExecutionInterceptor(realHost(url.group(2))));
                })
                .crossRegionAccessEnabled(endpoint.isEmpty())
                .forcePathStyle(options.pathStyle().orElse(endpoint.isPresent()))
                // Many S3-compatible servers reject the SDK's trailing checksums. Uploads carry Content-MD5 instead.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false));
        endpoint.ifPresent(
                url -> builder.endpointOverride(URI.create(url.group(1).toLowerCase(Locale.ROOT) + "://"
                        + (url.group(2).contains("_") ? STAND_IN_HOST : url.group(2)) + url.group(3))));
        return new S3Service(
                builder.httpClientBuilder(http(options, S3Bucket.ATTEMPT_TIMEOUT))
                        .build(),
                builder.httpClientBuilder(http(options, options.timeout())).build(),
                endpoint.map(Matcher::group),
                region.id(),
                endpoint.isPresent() || configuredRegion.isPresent(),
                options.variable("AWS_ACCESS_KEY_ID").isPresent()
                        ? "AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY"
                        : "the AWS profile or role");
    }

    private static ExecutionInterceptor realHost(String host) {
        return new ExecutionInterceptor() {
            @Override
            public SdkHttpRequest modifyHttpRequest(Context.ModifyHttpRequest context, ExecutionAttributes attributes) {
                SdkHttpRequest request = context.httpRequest();
                return request.copy(copy -> copy.host(request.host().replace(STAND_IN_HOST, host)));
            }
        };
    }

    /** An endpoint without a scheme uses HTTPS. */
    private static Matcher parseEndpoint(String text) {
        Matcher url = ENDPOINT.matcher(text.contains("://") ? text : "https://" + text);
        if (!url.matches()) {
            // The URL is not repeated because it may contain a password.
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "The S3 endpoint must be a URL such as https://storage.example.com:9000, without a user name or password.");
        }
        return url;
    }

    private static Optional<Region> configuredRegion(StorageOptions options) {
        return options.variable("AWS_REGION", "AWS_DEFAULT_REGION")
                .map(S3Service::parseRegion)
                .or(() -> {
                    try {
                        return Optional.of(new AwsProfileRegionProvider().getRegion());
                    } catch (SdkException e) {
                        return Optional.empty();
                    }
                });
    }

    private static Region parseRegion(String name) {
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9-]{0,62}")) {
            throw new CommandFailure(ExitCode.USAGE, "AWS_REGION must be the code of a region, such as eu-west-1.");
        }
        return Region.of(name);
    }

    private static AwsCredentialsProvider credentialsProvider(StorageOptions options) {
        Optional<String> id = options.variable("AWS_ACCESS_KEY_ID");
        Optional<String> secret = options.variable("AWS_SECRET_ACCESS_KEY");
        if (id.isPresent() && secret.isPresent()) {
            return StaticCredentialsProvider.create(options.variable("AWS_SESSION_TOKEN")
                    .<AwsCredentials>map(token -> AwsSessionCredentials.create(id.get(), secret.get(), token))
                    .orElseGet(() -> AwsBasicCredentials.create(id.get(), secret.get())));
        }
        AwsCredentialsProviderChain.Builder chain = AwsCredentialsProviderChain.builder()
                .addCredentialsProvider(WebIdentityTokenFileCredentialsProvider.create())
                .addCredentialsProvider(ProfileCredentialsProvider.create())
                .addCredentialsProvider(ContainerCredentialsProvider.create());
        // Outside EC2 the metadata address belongs to something else or drops packets, so it is contacted only on
        // request.
        boolean instanceRole = options.variable("AWS_EC2_METADATA_DISABLED")
                .filter("false"::equalsIgnoreCase)
                .isPresent();
        if (instanceRole) {
            chain.addCredentialsProvider(InstanceProfileCredentialsProvider.create());
        }
        AwsCredentialsProvider provider = chain.build();
        try {
            provider.resolveCredentials();
            return provider;
        } catch (SdkException e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "No usable S3 credentials were found. Tried: AWS_ACCESS_KEY_ID"
                            + (id.isPresent() ? "" : " (not set)")
                            + " with AWS_SECRET_ACCESS_KEY" + (secret.isPresent() ? "" : " (not set)")
                            + ", AWS_WEB_IDENTITY_TOKEN_FILE, the profile '"
                            + options.variable("AWS_PROFILE").orElse("default") + "' in ~/.aws, container credentials"
                            + (instanceRole
                                    ? ", and the EC2 instance role."
                                    : ". The role of an EC2 instance needs AWS_EC2_METADATA_DISABLED=false.")
                            + " For other storage, use a pipe: `backup --to -` and `restore -`.",
                    e);
        }
    }

    private static UrlConnectionHttpClient.Builder http(StorageOptions options, Duration readTimeout) {
        UrlConnectionHttpClient.Builder http = UrlConnectionHttpClient.builder()
                .connectionTimeout(CONNECT_TIMEOUT)
                .socketTimeout(readTimeout);
        options.variable("AWS_CA_BUNDLE")
                .map(Path::of)
                .map(S3Service::trust)
                .ifPresent(managers -> http.tlsTrustManagersProvider(() -> managers));
        return http;
    }

    private static TrustManager[] trust(Path bundle) {
        try {
            return PemCertificates.trust(PemCertificates.read(bundle));
        } catch (IOException | GeneralSecurityException e) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "AWS_CA_BUNDLE must name a file of PEM certificates; " + bundle + " cannot be used: " + e + ".",
                    e);
        }
    }

    @Override
    public String toString() {
        return endpoint.orElse("Amazon S3 in " + region);
    }
}
