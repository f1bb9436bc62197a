package io.slotkeeper.agent;

import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeLostException;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.RedisTls;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.util.List;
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
    private static final long CHECK_INTERVAL_MILLIS = 10_000;
    private static final String CERT_FILE_SETTING = "tls-cert-file";

    private final Vertx vertx;
    private final NodeCommands node;
    private final RedisTls tls;
    private final List<Path> files;
    private List<Buffer> loadedContents = List.of();
    private String lastFailure = "";
    private long timer;

    CertificateRenewal(Vertx vertx, NodeCommands node, RedisTls tls) {
        this.vertx = vertx;
        this.node = node;
        this.tls = tls;
        this.files = tls.files();
    }

    /**
     * Starts the periodic check. The first check always triggers a reload, because the files may have changed since the
     * node started.
     */
    void start() {
        timer = vertx.setPeriodic(CHECK_INTERVAL_MILLIS, tick -> checkFiles());
    }

    void stop() {
        vertx.cancelTimer(timer);
    }

    private void checkFiles() {
        Future.all(files.stream()
                        .map(file -> vertx.fileSystem().readFile(file.toString()))
                        .toList())
                .map(read -> read.<Buffer>list())
                .compose(contents -> contents.equals(loadedContents)
                        ? Future.succeededFuture()
                        : vertx.executeBlocking(() -> CertificateValidator.findProblem(tls), false)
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
}
