package io.slotkeeper.blackbox.lab;

import io.slotkeeper.blackbox.plan.Names;
import io.slotkeeper.blackbox.plan.Part;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** The network of a {@link Sandbox}, its hosts, and the service manager that restarts their processes. */
public final class Lab {
    public static final Path LOGS = Sandbox.SCRATCH.resolve("logs");
    /** Configuration files are not on the hosts' disks, so a full disk or a power cut does not damage them. */
    public static final Path CONFIGURATION = Sandbox.SCRATCH.resolve("etc");

    private static final long SUPERVISOR_MILLIS = 1_000;

    private final List<Host> hosts = new CopyOnWriteArrayList<>();
    private volatile BiConsumer<Host, Part> restartListener = (host, part) -> {};

    public Lab() {
        Shell.run("mkdir", LOGS.toString(), CONFIGURATION.toString());
        Network.createBridge();
        Thread supervisor = new Thread(this::supervise, "supervisor");
        supervisor.setDaemon(true);
        supervisor.start();
    }

    /** {@code number} is the last byte of the host's address. */
    public Host addHost(String name, int number) {
        Host host = new Host(name, number);
        hosts.add(host);
        return host;
    }

    public List<Host> hosts() {
        return List.copyOf(hosts);
    }

    /**
     * Adds a service, which starts with the next {@link Host#restore}. With {@code forks}, the command is a wrapper whose
     * only child is the service.
     */
    public void install(Host host, Part part, boolean forks, Supplier<ProcessBuilder> command) {
        Supplier<ProcessBuilder> inside = () -> {
            ProcessBuilder builder = command.get();
            return builder.command(host.network().inside(builder.command()));
        };
        host.install(part, new Service(inside, forks, log(host, part)));
    }

    public static Path log(Host host, Part part) {
        return LOGS.resolve(host.name() + "-" + Names.of(part) + ".log");
    }

    /** The listener learns of each process that exited without an injected fault, such as a server that its agent killed. */
    public void onRestart(BiConsumer<Host, Part> listener) {
        restartListener = listener;
    }

    private void supervise() {
        while (true) {
            Wait.millis(SUPERVISOR_MILLIS);
            for (Host host : hosts) {
                host.services().forEach((part, service) -> {
                    if (service.supervise()) {
                        restartListener.accept(host, part);
                    }
                });
            }
        }
    }
}
