package io.slotkeeper.cli.command;

import io.slotkeeper.agent.RedisTls;
import io.slotkeeper.cli.process.TlsFiles;
import io.slotkeeper.transfer.node.NodeAccess;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** How connections to the Redis nodes are encrypted. */
public final class RedisTlsOptions {
    @Option(
            names = "--redis-tls",
            fallbackValue = "true",
            description = "All connections to nodes use TLS; for nodes with tls-port, tls-cluster and tls-replication.")
    boolean redisTls;

    @Option(
            names = "--redis-ca-file",
            paramLabel = "FILE",
            description = "PEM file with the authorities whose certificates are trusted; required with --redis-tls.")
    Path redisCaFile;

    @Option(
            names = "--redis-cert-file",
            paramLabel = "FILE",
            description = "PEM file with the certificate that is shown to the nodes, such as a node's own.")
    Path redisCertFile;

    @Option(
            names = "--redis-key-file",
            paramLabel = "FILE",
            description = "PEM file with the private key of that certificate, without a password.")
    Path redisKeyFile;

    public Optional<RedisTls> tls() {
        return TlsFiles.check(redisTls, redisCaFile, redisCertFile, redisKeyFile);
    }

    /** How a command that talks to the nodes itself connects to them. */
    public NodeAccess access(RedisLoginOptions login) {
        return new NodeAccess(
                login.access(),
                tls().map(files -> ClientTls.context("--redis-tls", redisCaFile, redisCertFile, redisKeyFile)),
                false);
    }
}
