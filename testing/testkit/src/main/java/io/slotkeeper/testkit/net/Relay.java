package io.slotkeeper.testkit.net;

import io.slotkeeper.local.ProcessReaper;
import io.slotkeeper.testkit.JavaCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Links the hosts to the switch through a process that delays and drops the frames which the hosts send. That process is
 * a separate JVM, so that this JVM's garbage collections do not stop the network.
 */
final class Relay implements AutoCloseable {
    static final String READY = "ready";

    private final Process process;

    private Relay(Process process) {
        this.process = process;
    }

    /** Creates both ends of each host's link in the switch's namespace. */
    static Relay start(String namespace, List<String> hosts, Impairment impairment) {
        List<String> command = new ArrayList<>(List.of("nsenter", "--net=/run/netns/" + namespace));
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JavaCommand.withoutWarnings());
        command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx64m"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), RelayMain.class.getName()));
        command.add(Long.toString(impairment.delay().toNanos()));
        command.add(Double.toString(impairment.lossPercent()));
        command.add(String.join(",", impairment.remoteSite()));
        command.addAll(hosts);
        try {
            Process process =
                    ProcessReaper.start(new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT));
            if (!READY.equals(process.inputReader(StandardCharsets.UTF_8).readLine())) {
                process.destroyForcibly();
                throw new NetworkException("Cannot delay or drop packets; that needs access to /dev/net/tun.");
            }
            return new Relay(process);
        } catch (IOException e) {
            throw new NetworkException("The process that delays and drops packets cannot be started.", e);
        }
    }

    /** Returns the name of the host's end of its link, before that end is moved to the host. */
    static String hostEnd(String host) {
        return "at-" + host;
    }

    /** Kills the process, which removes the links. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
