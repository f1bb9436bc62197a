package io.slotkeeper.system;

import java.util.function.Supplier;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/**
 * Provides tests with a {@link SystemCluster} of three shards with one replica each, which is healthy at the start of
 * every test. All classes share the cluster, because its seven JVMs are slow to start. A cluster that does not recover
 * is replaced.
 *
 * <p>Only one kind of shared cluster runs at a time. {@link ByCluster} keeps the classes of each kind together.
 */
class SharedCluster implements ParameterResolver, BeforeEachCallback, TestExecutionExceptionHandler {
    private static final ExtensionContext.Namespace SPACE = ExtensionContext.Namespace.create(SharedCluster.class);
    private static final String CURRENT = "current";

    /** Holds the running cluster. JUnit closes the holder after the last test. */
    private static final class Holder implements AutoCloseable {
        private final Supplier<SystemCluster> start;
        private SystemCluster cluster;

        Holder(Supplier<SystemCluster> start) {
            this.start = start;
        }

        SystemCluster healthy() {
            if (cluster != null) {
                try {
                    cluster.heal();
                    cluster.shards().forEach(cluster::awaitReplicated);
                } catch (AssertionError | RuntimeException e) {
                    System.out.println("The shared cluster did not recover and is replaced: " + e);
                    LogTails.print(cluster.logs());
                    close();
                }
            }
            if (cluster == null) {
                cluster = start.get();
            }
            return cluster;
        }

        @Override
        public void close() {
            if (cluster != null) {
                cluster.close();
                cluster = null;
            }
        }
    }

    /** Starts the shared cluster. */
    SystemCluster start() {
        return SystemCluster.start(SystemOptions.of("shared", 3, 1).withSeparateAgents());
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        Holder mine = holder(context);
        ExtensionContext.Store store = context.getRoot().getStore(SPACE);
        Holder last = store.get(CURRENT, Holder.class);
        if (last != null && last != mine) {
            last.close();
        }
        store.put(CURRENT, mine);
        mine.healthy();
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == SystemCluster.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return holder(context).cluster;
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable throwable) throws Throwable {
        throw LogTails.explain(holder(context).cluster.logs(), throwable);
    }

    private Holder holder(ExtensionContext context) {
        return context.getRoot()
                .getStore(SPACE)
                .computeIfAbsent(getClass(), key -> new Holder(this::start), Holder.class);
    }
}
