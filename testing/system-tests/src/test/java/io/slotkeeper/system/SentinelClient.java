package io.slotkeeper.system;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.sync.RedisCommands;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.RedisSentinelClient;

/**
 * The libraries of {@link SentinelClientsIT}. Each gets the Sentinel addresses and the group's name, and otherwise keeps
 * its defaults. Those that only write use database 1. The programs are in the resource directory {@code
 * sentinel-clients}.
 */
enum SentinelClient {
    CELERY("Celery", true, "python/bin/celery") {
        @Override
        void start(RunningClient client) {
            client.run(tool(), "--app=celery_app", "worker");
            client.run(installed("python/bin/python"), "celery_app.py");
        }
    },
    BULLMQ("BullMQ", true, "node_modules/bullmq") {
        @Override
        void start(RunningClient client) {
            client.run("node", "bullmq-app.cjs");
        }
    },
    SIDEKIQ("Sidekiq", true, "sidekiq") {
        @Override
        void start(RunningClient client) {
            client.run(tool(), "--require", "./sidekiq_app.rb");
        }
    },
    REDIS_PY("redis-py", false, "python/bin/python") {
        @Override
        void start(RunningClient client) {
            client.run(tool(), "redis_py_writer.py");
        }
    },
    IOREDIS("ioredis", false, "node_modules/ioredis") {
        @Override
        void start(RunningClient client) {
            client.run("node", "ioredis-writer.cjs");
        }
    },
    GO_REDIS("go-redis", false, "go-redis-writer") {
        @Override
        void start(RunningClient client) {
            client.run(tool());
        }
    },
    JEDIS("Jedis", false, "") {
        @Override
        void start(RunningClient client) {
            RedisSentinelClient jedis = RedisSentinelClient.builder()
                    .masterName(GROUP)
                    .sentinels(Set.copyOf(client.sentinels()))
                    .clientConfig(DefaultJedisClientConfig.builder()
                            .database(DATABASE)
                            .build())
                    .build();
            client.write(RedisSentinelClient.class, jedis::set, jedis::close);
        }
    },
    LETTUCE("Lettuce", false, "") {
        @Override
        void start(RunningClient client) {
            RedisURI.Builder uri =
                    RedisURI.builder().withSentinelMasterId(GROUP).withDatabase(DATABASE);
            client.sentinels().forEach(address -> uri.withSentinel(address.getHost(), address.getPort()));
            RedisClient lettuce = RedisClient.create(uri.build());
            RedisCommands<String, String> commands = lettuce.connect().sync();
            client.write(
                    RedisClient.class, commands::set, () -> lettuce.shutdown(Duration.ZERO, Duration.ofSeconds(2)));
        }
    };

    static final String GROUP = "mymaster";
    static final int DATABASE = 1;

    /** The environment variable that names the directory of the installed libraries. */
    static final String DIRECTORY = "TEST_SENTINEL_CLIENTS";

    private final String label;
    private final boolean queue;
    private final String file;

    SentinelClient(String label, boolean queue, String file) {
        this.label = label;
        this.queue = queue;
        this.file = file;
    }

    /** Starts the application's processes or threads. */
    abstract void start(RunningClient client);

    /** Returns why the application cannot run here; empty if it can. */
    Optional<String> missing() {
        return Files.exists(Path.of(tool())) ? Optional.empty() : Optional.of(tool() + " is not installed");
    }

    String label() {
        return label;
    }

    boolean isQueue() {
        return queue;
    }

    String tool() {
        return installed(file);
    }

    static String installed(String file) {
        return Path.of(System.getenv(DIRECTORY), file).toAbsolutePath().toString();
    }
}
