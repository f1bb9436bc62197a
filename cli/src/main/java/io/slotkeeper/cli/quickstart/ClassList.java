package io.slotkeeper.cli.quickstart;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The classes that a JVM has loaded, in the format of {@code -XX:DumpLoadedClassList}.
 *
 * @param lines one line per class or lambda
 */
record ClassList(List<String> lines) {
    static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();
    private static final String OPTION = "-XX:DumpLoadedClassList=";

    /**
     * The classes of a CDS training run that a coordinator does not need. They belong to the agents, and to the command
     * and its clients, which set up TLS, bind JSON to objects and write YAML. A coordinator reads YAML at most once,
     * and loads the stream's classes only when the stream has a subscriber.
     */
    private static final Pattern UNUSED_BY_COORDINATORS =
            Pattern.compile("(@lambda-proxy )?io/slotkeeper/cli/AllCommands.*|(@lambda-proxy )?("
                    + "io/slotkeeper/(agent|client|admin|local|transfer|cli/(command(?!/StandardOptions)|drill|quickstart))"
                    + "|java/net/http|jdk/internal/net/http|io/vertx/core/internal/pool"
                    + "|io/netty/handler/(ssl|codec/(compression|http/websocketx))"
                    + "|io/vertx/core/http/impl(?=/.*WebSocket)"
                    + "|org/yaml/snakeyaml|com/fasterxml/jackson/dataformat"
                    + "|com/fasterxml/jackson/(annotation|databind(?!/node/(?!InternalNodeMapper)))"
                    + "|javax/(crypto|net/ssl)|com/sun/crypto|java/security/(interfaces|spec)"
                    + "|sun/security/(ec|jgss|pkcs1[12]|rsa|smartcardio|ssl|util/math|validator|x509))/.*");

    /**
     * A method reference, which may occur several times in one class. Hazelcast's serializer hooks use each only once.
     */
    private static final Pattern MAY_REPEAT = Pattern.compile("@lambda-proxy (?!\\S+SerializerHook |.* lambda\\$).*");

    /**
     * Returns the start of a command line for a JVM with this JVM's options, which lists its loaded classes in the
     * file.
     */
    static List<String> recordingJvmCommand(Path file) {
        return Stream.concat(Stream.of(JAVA, OPTION + file), options().filter(option -> !option.startsWith(OPTION)))
                .toList();
    }

    static Stream<String> options() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream();
    }

    /** Returns the classes that this JVM has loaded so far. Call it only once, because it deletes the list file. */
    static ClassList consumeOwn() {
        return consume(options()
                .filter(option -> option.startsWith(OPTION))
                .map(option -> Path.of(option.substring(OPTION.length())))
                .reduce((earlier, later) -> later)
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.FAILED,
                        "This JVM does not record its loaded classes. Start it with " + OPTION + "FILE.")));
    }

    /** Reads a list, and deletes its file. */
    static ClassList consume(Path file) {
        try {
            ClassList list = new ClassList(Files.readAllLines(file));
            Files.delete(file);
            return list.withoutDuplicates();
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "Cannot read the class list: " + e, e);
        }
    }

    /**
     * Removes duplicate lines. Threads that reach a lambda at the same time each list it, and the archive would get one
     * class per line.
     */
    ClassList withoutDuplicates() {
        Set<String> seen = new HashSet<>();
        return new ClassList(lines.stream()
                .filter(line -> seen.add(line) || MAY_REPEAT.matcher(line).matches())
                .toList());
    }

    /** Returns the classes of a CDS training run that a coordinator may load. */
    ClassList forCoordinators() {
        return new ClassList(lines.stream()
                .filter(UNUSED_BY_COORDINATORS.asMatchPredicate().negate())
                .toList());
    }
}
