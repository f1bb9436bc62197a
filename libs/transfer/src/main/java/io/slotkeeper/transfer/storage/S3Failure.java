package io.slotkeeper.transfer.storage;

import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** A failed request, classified and described. */
final class S3Failure extends IOException {
    private static final long serialVersionUID = 1L;

    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final Set<Integer> TRANSIENT_STATUS = Set.of(408, 429, 500, 502, 503, 504, 520, 521, 522, 523, 524);
    private static final Set<String> TRANSIENT_CODES =
            Set.of("RequestTimeout", "SlowDown", "InternalError", "OperationAborted", "BadDigest", "IncompleteBody");

    /** Whether another attempt may succeed. */
    enum Kind {
        /** The server is unreachable or overloaded. */
        TRANSIENT,
        /** The name or the certificate is wrong. That passes only if an earlier request has worked. */
        MISCONFIGURED,
        REFUSED
    }

    private final Kind kind;
    private final int status;

    private S3Failure(String message, Kind kind, int status, Throwable cause) {
        super(message, cause);
        this.kind = kind;
        this.status = status;
    }

    Kind kind() {
        return kind;
    }

    /** Returns the HTTP status, or 0 without a response. */
    int status() {
        return status;
    }

    /**
     * Returns the exception for a failed request. A missing object and a missing permission have those of a file system.
     *
     * @param permission the IAM action that the request needs
     */
    static IOException of(Exception failure, String url, String permission, S3Service server) {
        if (!(failure instanceof S3Exception response)) {
            return withoutResponse(failure, url, server);
        }
        int status = response.statusCode();
        String code = Optional.ofNullable(response.awsErrorDetails())
                .map(AwsErrorDetails::errorCode)
                .filter(name -> name.matches("[\\w.]{1,64}"))
                .orElse("");
        // The server's own text is left out because some servers repeat credentials in it.
        String answer = "HTTP " + (status + " " + code).strip();
        if (code.equals("NoSuchBucket")) {
            return new S3Failure(
                    "the bucket " + url.split("/", -1)[2] + " does not exist on " + server,
                    Kind.REFUSED,
                    status,
                    failure);
        }
        if (code.equals("NoSuchKey")) {
            return new NoSuchFileException(url);
        }
        if (code.equals("InvalidObjectState")) {
            return new AccessDeniedException(url, null, "the object is archived; restore it in the storage first");
        }
        if (status == FORBIDDEN && (code.isEmpty() || code.equals("AccessDenied"))) {
            return new AccessDeniedException(url, null, "the storage denied " + permission + " with " + answer);
        }
        boolean passing = TRANSIENT_STATUS.contains(status) || TRANSIENT_CODES.contains(code);
        return new S3Failure(
                server + " refused the request for " + url + " with " + answer + advice(response, code, server),
                passing ? Kind.TRANSIENT : Kind.REFUSED,
                status,
                failure);
    }

    static boolean isNotFound(IOException failure) {
        return failure instanceof NoSuchFileException || (failure instanceof S3Failure s3 && s3.status == NOT_FOUND);
    }

    private static String advice(S3Exception response, String code, S3Service server) {
        return switch (code) {
            case "InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken", "InvalidToken" ->
                "; check the credentials in " + server.credentials() + ", and the region " + server.region();
            case "RequestTimeTooSkewed" -> "; correct the clock of this host";

            case "AuthorizationHeaderMalformed",
                    "PermanentRedirect",
                    "InvalidRegion",
                    "IllegalLocationConstraintException" ->
                "; the region " + server.region() + " was tried, so set AWS_REGION to "
                        + Optional.ofNullable(response.awsErrorDetails().sdkHttpResponse())
                                .flatMap(http -> http.firstMatchingHeader("x-amz-bucket-region"))
                                .filter(region -> region.matches("[\\w-]{1,64}"))
                                .orElse("that of the bucket");
            default -> "";
        };
    }

    private static S3Failure withoutResponse(Exception failure, String url, S3Service server) {
        Throwable root = causes(failure).reduce((outer, inner) -> inner).orElseThrow();
        boolean unknownHost = root instanceof UnknownHostException;
        boolean untrusted = causes(failure).anyMatch(CertificateException.class::isInstance);
        String reason = unknownHost
                ? "the host name is unknown"
                : Objects.requireNonNullElse(root.getMessage(), root.getClass().getSimpleName());
        return new S3Failure(
                "the request to " + server + " for " + url + " failed: " + reason
                        + (untrusted ? "; AWS_CA_BUNDLE can name its CA" : ""),
                unknownHost || untrusted ? Kind.MISCONFIGURED : Kind.TRANSIENT,
                0,
                failure);
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
    }
}
