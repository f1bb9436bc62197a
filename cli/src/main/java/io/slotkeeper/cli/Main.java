package io.slotkeeper.cli;

import io.slotkeeper.cli.process.DefaultLauncher;
import io.slotkeeper.commandline.ExitCode;

/** The {@code slotkeeper} command. */
public final class Main {
    private Main() {}

    /** Runs one command and ends the process with one of {@link ExitCode}. */
    public static void main(String[] args) {
        // Or picocli opens every jar in search of Groovy.
        System.setProperty("picocli.disable.closures", "true");
        int code = Cli.of(System.getenv(), new DefaultLauncher(), args).execute(args);
        stopHttpClients();
        System.exit(code);
    }

    /** A JVM that exits waits 0.3 s for threads in native code, and before Java 21 an {@code HttpClient} cannot be closed. */
    private static void stopHttpClients() {
        Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().endsWith("-SelectorManager"))
                .forEach(Thread::interrupt);
    }
}
