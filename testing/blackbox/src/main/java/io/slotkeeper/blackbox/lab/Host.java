package io.slotkeeper.blackbox.lab;

import io.slotkeeper.blackbox.plan.Part;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** A machine that runs either a coordinator, or a server and its agent. Only one thread injects and heals faults. */
public final class Host {
    private final String name;
    private final Network network;
    private final Disk disk;
    private final Map<Part, Service> services = new TreeMap<>();
    private boolean powered = true;
    private volatile boolean diskReplaced;

    Host(String name, int number) {
        this.name = name;
        this.network = new Network(name, number);
        this.disk = new Disk(name);
    }

    public String name() {
        return name;
    }

    public String address() {
        return network.address();
    }

    public Network network() {
        return network;
    }

    public Service service(Part part) {
        return services.get(part);
    }

    Map<Part, Service> services() {
        return services;
    }

    Path data() {
        return disk.data();
    }

    /** Whether the host has ever lost its disk. */
    boolean diskReplaced() {
        return diskReplaced;
    }

    public void loseDisk(Part owner) {
        service(owner).kill();
        disk.erase();
        diskReplaced = true;
    }

    public void cutPower() {
        network.unplug();
        powered = false;
        services.values().forEach(Service::kill);
        disk.losePower();
    }

    /** Ends all faults of the host, and starts its processes. */
    public void restore() {
        network.clearFilters();
        disk.mount();
        if (!powered) {
            network.plugIn();
            powered = true;
        }
        services.values().forEach(Service::release);
    }
}
