package io.slotkeeper.cli.setup.inventory;

import java.util.Optional;

/**
 * A server with its agent. Its name, unit, files and ports depend only on its host and port, so other changes to the inventory do not
 * affect them.
 *
 * @param server {@code redis} or {@code valkey}, which is also the server's user
 * @param group empty in a cluster
 */
public record Node(Host host, int port, String server, Optional<String> group) {
    /** The port of the distribution's own unit. A server on another port is an instance of the template unit. */
    public static final int DEFAULT_PORT = 6379;

    /** Returns the agent's name. */
    public String name() {
        return host.name() + "-" + port;
    }

    public boolean isInstance() {
        return port != DEFAULT_PORT;
    }

    /** Returns the name of the server's unit file, without {@code .service}. */
    public String unitFile() {
        return server + "-server" + (isInstance() ? "@" : "");
    }

    public String serverUnit() {
        return unitFile() + (isInstance() ? name() : "") + ".service";
    }

    public String agentUnit() {
        return "slotkeeper-agent@" + name() + ".service";
    }

    public String configFile() {
        return "/etc/" + server + "/" + server + (isInstance() ? "-" + name() : "") + ".conf";
    }

    public int membershipPort() {
        return isInstance() ? port + 5000 : 5711;
    }

    public int peerLeasePort() {
        return isInstance() ? port + 6000 : 5712;
    }

    public int migrationPort() {
        return isInstance() ? port + 7000 : 5713;
    }

    public int httpPort() {
        return isInstance() ? port + 8000 : 8081;
    }
}
