package io.slotkeeper.bench.clients;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/** The runtimes that run an application from its source file, in a separate process. */
enum ProgramRuntime {
    JAVA("--redisson CLASSPATH", "RedissonApplication.java") {
        @Override
        boolean isSupplied(ProgramLibraries libraries) {
            return libraries.redisson().isPresent();
        }

        @Override
        Optional<String> findProblem(ProgramLibraries libraries, String module) {
            return Arrays.stream(libraries.redisson().orElseThrow().split(File.pathSeparator))
                    .filter(part ->
                            !Files.exists(Path.of(part.endsWith("*") ? part.substring(0, part.length() - 1) : part)))
                    .findFirst()
                    .map(part -> "--redisson names '" + part
                            + "', which does not exist: pass the jars of Redisson and its dependencies.");
        }

        @Override
        ProcessBuilder launcher(ProgramLibraries libraries, String module) {
            return new ProcessBuilder(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-cp",
                    libraries.redisson().orElseThrow());
        }
    },

    NODE("--node-modules DIR", "node-application.js") {
        @Override
        boolean isSupplied(ProgramLibraries libraries) {
            return libraries.nodeModules().isPresent();
        }

        @Override
        Optional<String> findProblem(ProgramLibraries libraries, String module) {
            Path named = libraries.nodeModules().orElseThrow();
            return directory(named, module).isPresent()
                    ? Optional.empty()
                    : Optional.of("--node-modules names '" + named + "', which has no " + module
                            + ": run npm install --prefix " + named + " " + module
                            + ", or choose others with --clients.");
        }

        @Override
        ProcessBuilder launcher(ProgramLibraries libraries, String module) {
            ProcessBuilder node = new ProcessBuilder("node");
            Path directory =
                    directory(libraries.nodeModules().orElseThrow(), module).orElseThrow();
            node.environment().put("NODE_PATH", directory.toString());
            return node;
        }

        private static Optional<Path> directory(Path named, String module) {
            return Stream.of(named.resolve("node_modules"), named)
                    .filter(modules -> Files.exists(modules.resolve(module).resolve("package.json")))
                    .map(Path::toAbsolutePath)
                    .findFirst();
        }
    };

    private final String option;
    private final String source;

    ProgramRuntime(String option, String source) {
        this.option = option;
        this.source = source;
    }

    /** Returns the option that locates the libraries. */
    String option() {
        return option;
    }

    /** Returns the name of the program's source file, which is a resource in this package. */
    String source() {
        return source;
    }

    /** Returns whether that option was given. */
    abstract boolean isSupplied(ProgramLibraries libraries);

    /** Returns the problem with the option's value for this module, and how to fix it; empty if there is none. */
    abstract Optional<String> findProblem(ProgramLibraries libraries, String module);

    /** Returns the start of the command line, to which the caller adds the program and its arguments. */
    abstract ProcessBuilder launcher(ProgramLibraries libraries, String module);
}
