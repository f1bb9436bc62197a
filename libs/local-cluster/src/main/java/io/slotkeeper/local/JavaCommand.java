package io.slotkeeper.local;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Command lines of further JVMs. They inherit options from this one: a JVM refuses to start with some that are not for its machine. */
public final class JavaCommand {
    private static final int NATIVE_ACCESS_SINCE = 22;
    private static final int UNSAFE_WARNING_SINCE = 23;

    private JavaCommand() {}

    /** What keeps this Java from warning of the libraries of servers, as in the launcher; older ones refuse these options. */
    public static List<String> withoutWarnings() {
        List<String> options = new ArrayList<>();
        if (Runtime.version().feature() >= NATIVE_ACCESS_SINCE) {
            options.add("--enable-native-access=ALL-UNNAMED");
        }
        if (Runtime.version().feature() >= UNSAFE_WARNING_SINCE) {
            options.add("--sun-misc-unsafe-memory-access=allow");
        }
        return options;
    }

    /** This Java with the same room below its stacks, which decides the speed of its interpreter; the caller adds to the list. */
    public static List<String> begin() {
        return inheriting("-XX:StackShadowPages=");
    }

    /** Runs a class of this class path in a JVM that is tuned as this one is. */
    public static List<String> likeThis(Class<?> main, String... arguments) {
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
