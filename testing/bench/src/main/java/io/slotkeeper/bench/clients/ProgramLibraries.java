package io.slotkeeper.bench.clients;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Client libraries that do not come with the bench.
 *
 * @param nodeModules a directory where npm has installed clients for Node.js, or its {@code node_modules}
 * @param redisson the class path of Redisson, as {@code java -cp} takes it
 */
public record ProgramLibraries(Optional<Path> nodeModules, Optional<String> redisson) {}
