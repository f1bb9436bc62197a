package io.slotkeeper.bench.clients;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The locations of the client libraries that are not bundled.
 *
 * @param nodeModules a directory in which npm has installed the Node.js clients, or its {@code node_modules}
 * @param redisson the class path of Redisson, in the format of {@code java -cp}
 */
public record ProgramLibraries(Optional<Path> nodeModules, Optional<String> redisson) {}
