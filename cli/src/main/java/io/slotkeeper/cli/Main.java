package io.slotkeeper.cli;

import io.slotkeeper.cli.process.DefaultLauncher;
import io.slotkeeper.commandline.ExitCode;

/** The {@code slotkeeper} command. */
public final class Main {
    private Main() {}

    /** Runs one command and exits with an {@link ExitCode}. */
    public static void main(String[] args) {
        // Otherwise picocli opens every jar to look for Groovy.
        System.setProperty("picocli.disable.closures", "true");
        int code = Cli.of(System.getenv(), new DefaultLauncher(), args).execute(args);
        stopHttpClients();
        System.exit(code);
    }

    /**
     * Interrupts the selector threads of HTTP clients. An exiting JVM waits 0.3 s for threads in native code.
     */
    private static void stopHttpClients() {
        Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().endsWith("-SelectorManager"))
                .forEach(Thread::interrupt);
    }
}
