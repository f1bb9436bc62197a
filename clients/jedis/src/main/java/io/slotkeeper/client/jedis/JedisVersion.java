package io.slotkeeper.client.jedis;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;
import redis.clients.jedis.HostAndPort;

/**
 * Detects what the Jedis release on the class path offers. It looks for classes and methods instead of comparing
 * version numbers, which repackaged jars lack. This class must load with every Jedis release.
 */
final class JedisVersion {
    /** {@code ConnectionPool} supports token-based authentication: 6.0 and later. */
    static final boolean HAS_TOKEN_AUTHENTICATION = hasClass("authentication.AuthXManager");

    /** {@code JedisCluster} has a builder that accepts a command executor: 7.0 and later. */
    static final boolean HAS_CLUSTER_BUILDER = hasClass("JedisCluster$Builder");

    /** Jedis knows the flags of all commands: 7.1 and later. */
    static final boolean HAS_COMMAND_FLAGS = hasClass("StaticCommandFlagsRegistry");

    /** {@code RedisClient} has a builder that accepts a command executor: 7.2 and later. */
    static final boolean HAS_STANDALONE_CLIENT = hasClass("RedisClient");

    private static final boolean IS_SUPPORTED = hasClass("csc.Cache");
    private static final boolean HAS_CLUSTER_CLIENT = hasClass("RedisClusterClient");

    private JedisVersion() {}

    static void requireSupported() {
        if (!IS_SUPPORTED) {
            throw new IllegalStateException(
                    "Slotkeeper needs Jedis 5.2 or later, but the class path has " + describe() + ".");
        }
    }

    static void requireClusterClient() {
        if (!HAS_CLUSTER_CLIENT) {
            throw new IllegalStateException("JedisAdapter.builder() needs Jedis 7.2 or later; with " + describe()
                    + ", call cluster() instead.");
        }
    }

    private static boolean hasClass(String name) {
        try {
            Class.forName("redis.clients.jedis." + name, false, HostAndPort.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    private static String describe() {
        String unknown = "an older Jedis";
        try (InputStream in =
                HostAndPort.class.getResourceAsStream("/META-INF/maven/redis.clients/jedis/pom.properties")) {
            Properties pom = new Properties();
            if (in != null) {
                pom.load(in);
            }
            return pom.containsKey("version") ? "Jedis " + pom.getProperty("version") : unknown;
        } catch (IOException e) {
            return unknown;
        }
    }
}
