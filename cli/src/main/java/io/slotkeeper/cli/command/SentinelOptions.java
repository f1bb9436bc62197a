package io.slotkeeper.cli.command;

import io.slotkeeper.cli.redis.NodeAddress;
import io.slotkeeper.cli.sentinel.Addresses;
import io.slotkeeper.cli.sentinel.SentinelLogins;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.commandline.SecretFile;
import io.slotkeeper.transfer.node.NodeAccess;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags of {@code adopt} and {@code release} that name a group and its Sentinels. */
final class SentinelOptions {
    private static final String PASSWORD_VARIABLE = "SLOTKEEPER_SENTINEL_PASSWORD";

    @Option(
            names = "--group",
            paramLabel = "NAME",
            description = "Group of servers without cluster mode. Default: the only group that qualifies.")
    String group;

    @Option(
            names = "--sentinel",
            paramLabel = "HOST:PORT",
            split = ",",
            arity = "1..*",
            description = "Comma-separated Sentinels. adopt needs one and finds the others; release needs all.")
    List<String> sentinels = List.of();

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

    Optional<String> group() {
        return Optional.ofNullable(group);
    }

    /** Returns the addresses. An invalid one is not quoted, because it may be a URL with a password. */
    List<NodeAddress> addresses() {
        return sentinels.stream()
                .map(text -> Addresses.parse(text)
                        .orElseThrow(() -> new CommandFailure(
                                ExitCode.USAGE,
                                "--sentinel must be HOST:PORT, such as 10.0.0.1:26379, with a port of 1 to 65535.")))
                .toList();
    }

    /** Reads the secrets. One setting makes a Sentinel use TLS to servers and to Sentinels, so they share the files. */
    SentinelLogins logins() {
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
