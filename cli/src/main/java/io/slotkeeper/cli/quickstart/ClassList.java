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
 * The classes that a JVM has loaded, as it writes them down for an archive.
 *
 * @param lines each names a class, or a lambda of one
 */
record ClassList(List<String> lines) {
    private static final String OPTION = "-XX:DumpLoadedClassList=";

    /**
     * What only the other parts of a rehearsal load: agents, and the command with its clients, which prepare for TLS, bind JSON to objects and
     * write YAML; a coordinator reads that once at most. What the stream needs
     * is loaded when it has a subscriber.
     */
    private static final Pattern OF_NO_COORDINATOR =
            Pattern.compile("(@lambda-proxy )?io/slotkeeper/cli/AllCommands.*|(@lambda-proxy )?("
                    + "io/slotkeeper/(agent|client|admin|local|transfer|cli/(command(?!/StandardOptions)|drill|quickstart))"
                    + "|java/net/http|jdk/internal/net/http|io/vertx/core/internal/pool"
                    + "|io/netty/handler/(ssl|codec/(compression|http/websocketx))"
                    + "|io/vertx/core/http/impl(?=/.*WebSocket)"
                    + "|org/yaml/snakeyaml|com/fasterxml/jackson/dataformat"
                    + "|com/fasterxml/jackson/(annotation|databind(?!/node/(?!InternalNodeMapper)))"
                    + "|javax/(crypto|net/ssl)|com/sun/crypto|java/security/(interfaces|spec)"
                    + "|sun/security/(ec|jgss|pkcs1[12]|rsa|smartcardio|ssl|util/math|validator|x509))/.*");

    /** A method reference, which a class may have in several places; the factories of Hazelcast have each once. */
    private static final Pattern MAY_REPEAT = Pattern.compile("@lambda-proxy (?!\\S+SerializerHook |.* lambda\\$).*");

    /** The start of a command line: a JVM like this one, which lists its classes in that file. */
    static List<String> listingJvm(Path file) {
        return Stream.concat(
                        Stream.of(ClassArchive.java(), OPTION + file),
                        options().filter(option -> !option.startsWith(OPTION)))
                .toList();
    }

    private static Stream<String> options() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream();
    }

    /** Those of this JVM until now; can be asked once. */
    static ClassList takeOwn() {
        return take(options()
                .filter(option -> option.startsWith(OPTION))
                .map(option -> Path.of(option.substring(OPTION.length())))
                .reduce((earlier, later) -> later)
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.FAILED, "This JVM lists no classes: start it with " + OPTION + "FILE.")));
    }

    /** Reads a list, and deletes its file. */
    static ClassList take(Path file) {
        try {
            ClassList list = new ClassList(Files.readAllLines(file));
            Files.delete(file);
            return list.withoutDuplicates();
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "The list of classes cannot be read: " + e, e);
        }
    }

    /** Threads that come to a lambda at the same time each list it, and the archive would get a class for each line. */
    ClassList withoutDuplicates() {
        Set<String> seen = new HashSet<>();
        return new ClassList(lines.stream()
                .filter(line -> seen.add(line) || MAY_REPEAT.matcher(line).matches())
                .toList());
    }

    /** Those of a rehearsal that its coordinators may have loaded. */
    ClassList ofCoordinators() {
        return new ClassList(lines.stream()
                .filter(OF_NO_COORDINATOR.asMatchPredicate().negate())
                .toList());
    }
}
