package io.slotkeeper.commandline;

import java.util.List;

/**
 * Adds commands to {@code slotkeeper}. Providers are found with {@link java.util.ServiceLoader}, so that higher-level
 * modules, such as the benchmarks, can contribute commands.
 */
public interface SubcommandProvider {
    /** Returns new instances of classes annotated with picocli's {@code @Command} on every call. */
    List<Object> commands();
}
