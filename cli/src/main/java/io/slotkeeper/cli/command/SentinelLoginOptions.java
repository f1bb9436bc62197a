package io.slotkeeper.cli.command;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.commandline.SecretFile;
import io.slotkeeper.procedures.sentinel.SentinelLogins;
import io.slotkeeper.transfer.node.NodeAccess;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags for logging in to Sentinels and to their servers. */
public final class SentinelLoginOptions {
    private static final String PASSWORD_VARIABLE = "SLOTKEEPER_SENTINEL_PASSWORD";

    @Option(
            names = "--sentinel-user",
            paramLabel = "USER",
            description = "ACL user on the Sentinels. Default: the default user.")
    String sentinelUser;

    @Option(
            names = "--sentinel-password-file",
            paramLabel = "FILE",
            description = "File with the Sentinels' password. Default: " + PASSWORD_VARIABLE + ", if set.")
    Path sentinelPasswordFile;

    @Mixin
    RedisLoginOptions login;

    @Mixin
    RedisTlsOptions tls;

    /** Reads the secrets. One setting makes a Sentinel use TLS to servers and to Sentinels, so they share the files. */
    public SentinelLogins logins() {
        Optional<String> password = SecretFile.read(
                "password", "--sentinel-password-file", sentinelPasswordFile, System.getenv(PASSWORD_VARIABLE));
        if (sentinelUser != null && password.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--sentinel-user " + sentinelUser + " has no password. Use --sentinel-password-file, or set "
                            + PASSWORD_VARIABLE + ".");
        }
        NodeAccess servers = tls.access(login);
        RedisAccess sentinelLogin = new RedisAccess(Optional.ofNullable(sentinelUser), password, Optional.empty());
        return new SentinelLogins(new NodeAccess(sentinelLogin, servers.tls(), false), servers);
    }
}
