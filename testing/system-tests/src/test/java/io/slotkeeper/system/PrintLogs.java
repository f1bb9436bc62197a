package io.slotkeeper.system;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/** Prints the logs of a class's cluster when one of its tests fails. */
final class PrintLogs implements TestExecutionExceptionHandler {
    /** A test class that has its own cluster. */
    interface Source {
        SystemCluster cluster();
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable throwable) throws Throwable {
        SystemCluster cluster = ((Source) context.getRequiredTestInstance()).cluster();
        // A cluster that failed to start has already printed its logs.
        throw cluster == null ? throwable : LogTails.explain(cluster.logs(), throwable);
    }
}
