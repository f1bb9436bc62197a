package io.slotkeeper.cli.command;

import io.slotkeeper.agent.node.RedisTls;
import io.slotkeeper.agent.node.TlsIdentity;
import io.slotkeeper.cli.config.FlagFiles;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.net.PemCertificates;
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

    /** Validates the flags and their files, and returns the settings; empty without {@code --redis-tls}. */
    public Optional<RedisTls> tls() {
        if (!redisTls && (redisCaFile != null || redisCertFile != null || redisKeyFile != null)) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--redis-ca-file, --redis-cert-file and --redis-key-file need --redis-tls. Add that flag, or remove them.");
        }
        if (redisTls && redisCaFile == null) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--redis-tls needs --redis-ca-file, the CA that issued the nodes' certificates.");
        }
        FlagFiles.check("--redis-ca-file", redisCaFile, PemCertificates::read);
        Optional<TlsIdentity> identity = FlagFiles.identity(
                        "--redis-cert-file", redisCertFile, "--redis-key-file", redisKeyFile)
                .map(files -> new TlsIdentity(files.certificate(), files.key()));
        return Optional.ofNullable(redisCaFile).map(ca -> new RedisTls(ca, identity));
    }

    /** Returns the credentials and TLS context for a command that connects to the nodes directly. */
    public NodeAccess access(RedisLoginOptions login) {
        return new NodeAccess(
                login.access(),
                tls().map(files -> ClientTls.context("--redis-tls", redisCaFile, redisCertFile, redisKeyFile)),
                false);
    }
}
