package io.slotkeeper.client.jedis;

import java.io.IOException;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPool;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.authentication.AuthXManager;
import redis.clients.jedis.executors.CommandExecutor;
import redis.clients.jedis.providers.ClusterConnectionProvider;

/**
 * Operations that only newer Jedis releases offer to other packages. With one exception, private members are accessed
 * only in the older releases, whose internals no longer change.
 */
final class JedisInternals {
    /** The result of {@link #slotOf} for a command that has no key, or keys in several slots. */
    static final int NO_SLOT = -1;

    /** Present before Jedis 8, where the method is not public. */
    private static final Optional<Method> HIDDEN_ADDRESS = hasPublicMethod(Connection.class, "getHostAndPort")
            ? Optional.empty()
            : Optional.of(find(() -> Connection.class.getDeclaredMethod("getHostAndPort")));

    /** Present before Jedis 8, where only a subclass of {@code CommandArguments} knows the slot. */
    private static final Optional<Method> SUBCLASS_SLOT = hasPublicMethod(CommandArguments.class, "getKeyHashSlots")
            ? Optional.empty()
            : Optional.of(find(() ->
                    Class.forName("redis.clients.jedis.ClusterCommandArguments").getMethod("getCommandHashSlot")));

    /** Present before Jedis 7, where {@code disconnect} flushes first and so can block on a hung node. */
    private static final Optional<Field> SOCKET = hasPublicMethod(Connection.class, "forceDisconnect")
            ? Optional.empty()
            : Optional.of(find(() -> Connection.class.getDeclaredField("socket")));

    /** Present since Jedis 8, where a command can prepare its connection. */
    private static final Optional<Method> HOOKS = hasPublicMethod(CommandObject.class, "withPreProcessHook")
            ? Optional.of(find(() -> CommandObject.class.getDeclaredMethod("getPreProcessHooks")))
            : Optional.empty();

    private JedisInternals() {}

    /** Returns whether a command prepares its connection, as {@code HIMPORT} does. */
    static boolean preparesConnection(CommandObject<?> command) {
        return HOOKS.isPresent() && !((List<?>) call(() -> HOOKS.get().invoke(command))).isEmpty();
    }

    static HostAndPort addressOf(Connection connection) {
        return HIDDEN_ADDRESS.isEmpty()
                ? connection.getHostAndPort()
                : (HostAndPort) call(() -> HIDDEN_ADDRESS.get().invoke(connection));
    }

    static int slotOf(CommandArguments arguments) {
        if (SUBCLASS_SLOT.isPresent()) {
            Method slot = SUBCLASS_SLOT.get();
            return slot.getDeclaringClass().isInstance(arguments)
                    ? (Integer) call(() -> slot.invoke(arguments))
                    : NO_SLOT;
        }
        Set<Integer> slots = arguments.getKeyHashSlots();
        return slots.size() == 1 ? slots.iterator().next() : NO_SLOT;
    }

    /** Closes the socket of a connection that another thread is using. */
    static void forceDisconnect(Connection connection) throws IOException {
        if (SOCKET.isEmpty()) {
            connection.forceDisconnect();
        } else {
            connection.setBroken();
            ((Socket) call(() -> SOCKET.get().get(connection))).close();
        }
    }

    /** Replaces the executor of a client that no other thread knows yet. Before Jedis 7, no constructor accepts one. */
    static void setExecutor(UnifiedJedis client, CommandExecutor executor) {
        Field field = find(() -> UnifiedJedis.class.getDeclaredField("executor"));
        try {
            field.set(client, executor);
        } catch (IllegalAccessException e) {
            throw unsupported(e);
        }
    }

    /** Lets a pool renew the tokens of its connections. Needs Jedis 6, where the method for this is private. */
    static void attachTokenAuthentication(ConnectionPool pool, JedisClientConfig config) {
        AuthXManager manager = config.getAuthXManager();
        if (manager != null) {
            Method attach = find(
                    () -> ConnectionPool.class.getDeclaredMethod("attachAuthenticationListener", AuthXManager.class));
            Object _ = call(() -> attach.invoke(pool, manager));
        }
    }

    /** Registers a connection for the renewal of its token, as Jedis's own factory does. Needs Jedis 6. */
    static void renewToken(Connection connection, JedisClientConfig config) {
        AuthXManager manager = config.getAuthXManager();
        if (manager != null) {
            manager.addConnection(connection);
        }
    }

    /** Makes a cluster client discover the nodes again. Has no effect while a map is pushed. */
    static void refreshTopology(UnifiedJedis client) {
        if (hasPublicMethod(client.getClass(), "refreshClusterTopology")) {
            Object _ = call(
                    () -> client.getClass().getMethod("refreshClusterTopology").invoke(client));
        } else {
            Field provider = find(() -> UnifiedJedis.class.getDeclaredField("provider"));
            ((ClusterConnectionProvider) call(() -> provider.get(client))).renewSlotCache();
        }
    }

    private static boolean hasPublicMethod(Class<?> type, String name) {
        return Arrays.stream(type.getMethods())
                .anyMatch(method -> method.getName().equals(name));
    }

    private static <T extends AccessibleObject> T find(Reflective<T> lookup) {
        T member = call(lookup);
        member.setAccessible(true);
        return member;
    }

    private static <T> T call(Reflective<T> operation) {
        try {
            return operation.run();
        } catch (ReflectiveOperationException e) {
            throw e.getCause() instanceof RuntimeException thrownByJedis ? thrownByJedis : unsupported(e);
        }
    }

    private static IllegalStateException unsupported(ReflectiveOperationException cause) {
        return new IllegalStateException("Slotkeeper does not support this build of Jedis.", cause);
    }

    private interface Reflective<T> {
        T run() throws ReflectiveOperationException;
    }
}
