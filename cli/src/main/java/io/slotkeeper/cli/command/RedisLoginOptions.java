package io.slotkeeper.cli.command;

import io.slotkeeper.commandline.RedisAccess;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The flags for authenticating to the Redis nodes. */
public final class RedisLoginOptions {
    @Option(names = "--redis-user", paramLabel = "USER", description = "Redis ACL user. Default: the default user.")
    String redisUser;

    @Option(
            names = "--redis-password-file",
            paramLabel = "FILE",
            description = "File with the Redis password. Default: SLOTKEEPER_REDIS_PASSWORD, if set.")
    Path redisPasswordFile;

    public RedisAccess access() {
        return RedisAccess.read(redisUser, redisPasswordFile, System.getenv(RedisAccess.VARIABLE));
    }
}
