package io.slotkeeper.blackbox.lab;

import io.slotkeeper.blackbox.plan.Part;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** A machine that runs either a coordinator, or a server and its agent. Only one thread injects and heals faults. */
public final class Host {
    private final String name;
    private final Network network;
    private final Disk disk;
    private final Map<Part, Service> services = new ConcurrentSkipListMap<>();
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

    /** Resolves only while a {@link NameServer} runs. */
    public String dnsName() {
        return name + ".test";
    }

    public Network network() {
        return network;
    }

    public Service service(Part part) {
        return services.get(part);
    }

    public Map<Part, Service> services() {
        return Collections.unmodifiableMap(services);
    }

    void install(Part part, Service service) {
        services.put(part, service);
    }

    public Path data() {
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

    public void fillDisk() {
        disk.fill();
    }

    public void freeDisk() {
        disk.free();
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
