package io.slotkeeper.testkit;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds command lines for child JVMs. They inherit tuning options from this JVM, because a JVM refuses to start with
 * options that do not suit its platform.
 */
public final class JavaCommand {
    private JavaCommand() {}

    /** Returns the options that suppress the JVM's warnings about the servers' libraries, as the launcher does. */
    public static List<String> withoutWarnings() {
        return List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow");
    }

    /**
     * Returns the start of a command line for this Java with the same {@code StackShadowPages}, which affects
     * interpreter speed. The caller appends to the list.
     */
    public static List<String> base() {
        return inheriting("-XX:StackShadowPages=");
    }

    /** Returns a command line that runs a class from this class path, with this JVM's {@code -XX} options. */
    public static List<String> forMainClass(Class<?> main, String... arguments) {
        List<String> command = inheriting("-XX:");
        command.add("-Dio.netty.jfr.enabled=false");
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(List.of(arguments));
        return command;
    }

    private static List<String> inheriting(String prefix) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.startsWith(prefix))
                .forEach(command::add);
        return command;
    }
}
