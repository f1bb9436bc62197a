package io.slotkeeper.agent;

import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeLostException;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.RedisTls;
import io.slotkeeper.net.PemCertificates;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertPath;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the node reload its certificate when the agent's TLS files change. A server reads them only at startup and on
 * {@code CONFIG SET}. Open connections keep the old certificate.
 *
 * <p>A certificate that the other nodes would reject is not loaded, because the node would silently lose its replicas
 * or its primary. Runs on the agent's event loop.
 */
final class CertificateRenewal {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewal.class);
    static final long CHECK_INTERVAL_MILLIS = 10_000;
    private static final String CERT_FILE_SETTING = "tls-cert-file";

    private final Vertx vertx;
    private final NodeCommands node;
    private final RedisTls tls;
    private final List<Path> files;
    private List<Buffer> loadedContents = List.of();
    private String lastFailure = "";

    CertificateRenewal(Vertx vertx, NodeCommands node, RedisTls tls) {
        this.vertx = vertx;
        this.node = node;
        this.tls = tls;
        this.files = tls.files();
    }

    /** The first check always triggers a reload, because the files may have changed since the node started. */
    void checkFiles() {
        Future.all(files.stream()
                        .map(file -> vertx.fileSystem().readFile(file.toString()))
                        .toList())
                .map(read -> read.<Buffer>list())
                .compose(contents -> contents.equals(loadedContents)
                        ? Future.succeededFuture()
                        : vertx.executeBlocking(() -> findProblem(tls), false)
                                .compose(problem -> problem.<Future<Void>>map(Future::failedFuture)
                                        .orElseGet(this::renew))
                                .onSuccess(renewed -> loadedContents = contents))
                .onFailure(this::logFailure);
    }

    /**
     * Reloads the certificate. A server rereads all TLS files when any TLS setting is set, even to its current value.
     */
    private Future<Void> renew() {
        return node.run(RedisRequest.configGet(CERT_FILE_SETTING))
                .compose(file -> file.size() < 2
                        ? Future.failedFuture("the node did not return its tls-cert-file setting")
                        : node.run(RedisRequest.configSet(
                                CERT_FILE_SETTING, file.element(1).text())))
                .compose(set -> set.isError() ? Future.failedFuture(set.error()) : Future.succeededFuture())
                .onSuccess(done -> {
                    lastFailure = "";
                    LOG.info("The node has reloaded its certificate");
                })
                .mapEmpty();
    }

    private void logFailure(Throwable failure) {
        String reason = failure.getMessage();
        // A node that is down reads the files when it starts.
        if (!(failure instanceof NodeLostException) && !lastFailure.equals(reason)) {
            lastFailure = reason;
            LOG.warn("The node keeps its current certificate; the reload will be retried: {}", reason);
        }
    }

    /**
     * Returns why the other nodes would reject the certificate; empty if it is valid or none is configured. Blocks on
     * file I/O.
     *
     * @throws IOException if a file cannot be read
     */
    static Optional<String> findProblem(RedisTls tls) throws IOException {
        if (tls.identity().isEmpty()) {
            return Optional.empty();
        }
        Path file = tls.identity().get().certificate();
        try {
            validate(PemCertificates.read(file), PemCertificates.read(tls.caFile()));
            return Optional.empty();
        } catch (CertificateExpiredException | CertificateNotYetValidException e) {
            return Optional.of("the other nodes would reject " + file + ": it has expired or is not valid yet ("
                    + e.getMessage() + ")");
        } catch (CertPathValidatorException e) {
            return Optional.of("the other nodes would reject " + file + ", which is not trusted by the CA in "
                    + tls.caFile() + ": " + e.getMessage());
        } catch (GeneralSecurityException e) {
            return Optional.of(e.getMessage());
        }
    }

    /** Validates a certificate as the other nodes will: against the shared CAs and the current time. */
    private static void validate(List<X509Certificate> chain, List<X509Certificate> caCertificates)
            throws GeneralSecurityException {
        // Check the validity period first: the path validator would only report a generic failure.
        chain.get(0).checkValidity();
        Set<TrustAnchor> anchors = new HashSet<>();
        caCertificates.forEach(authority -> anchors.add(new TrustAnchor(authority, null)));
        if (caCertificates.contains(chain.get(0))) {
            // The certificate is trusted directly, as a self-signed certificate is.
            return;
        }
        List<X509Certificate> path = new ArrayList<>(chain);
        path.removeIf(caCertificates::contains);
        CertPath certPath = CertificateFactory.getInstance("X.509").generateCertPath(path);
        PKIXParameters parameters = new PKIXParameters(anchors);
        parameters.setRevocationEnabled(false);
        CertPathValidator.getInstance("PKIX").validate(certPath, parameters);
    }
}
