package io.slotkeeper.cli.command;

import io.slotkeeper.agent.node.RedisTls;
import io.slotkeeper.cli.process.TlsFiles;
import io.slotkeeper.transfer.node.NodeAccess;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flags for TLS connections to the Redis nodes. */
public final class RedisTlsOptions {
    @Option(
            names = "--redis-tls",
            fallbackValue = "true",
            description = "Connects with TLS, for nodes with tls-port, tls-cluster and tls-replication.")
    boolean redisTls;

    @Option(
            names = "--redis-ca-file",
            paramLabel = "FILE",
            description = "CA certificates (PEM) of the nodes. Required with --redis-tls.")
    Path redisCaFile;

    @Option(
            names = "--redis-cert-file",
            paramLabel = "FILE",
            description = "Client certificate (PEM) for the nodes, such as a node's own.")
    Path redisCertFile;

    @Option(
            names = "--redis-key-file",
            paramLabel = "FILE",
            description = "Unencrypted private key (PEM) for --redis-cert-file.")
    Path redisKeyFile;

    public boolean hasClientCertificate() {
        return redisCertFile != null;
    }

    public Optional<RedisTls> tls() {
        return TlsFiles.check(redisTls, redisCaFile, redisCertFile, redisKeyFile);
    }

    /** Returns the credentials and TLS context for a command that connects to the nodes directly. */
    public NodeAccess access(RedisLoginOptions login) {
        return new NodeAccess(
                login.access(),
                tls().map(files -> ClientTls.context("--redis-tls", redisCaFile, redisCertFile, redisKeyFile)),
                false);
    }
}
