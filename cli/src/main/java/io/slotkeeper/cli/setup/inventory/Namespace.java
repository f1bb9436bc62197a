package io.slotkeeper.cli.setup.inventory;

/**
 * The directories, units and ports that keep an installation apart from the others on its hosts.
 *
 * @param name empty for the installation that has the default ones
 */
public record Namespace(String name, int portOffset) {
    public static final String ROOT = "/etc/slotkeeper/";

    /** The directory that has a subdirectory for each named installation. */
    public static final String NAMED = ROOT + "installations/";

    public static final Namespace DEFAULT = new Namespace("", 0);

    public boolean isDefault() {
        return name.isEmpty();
    }

    /** Returns the path of a settings file or a secret. */
    public String file(String file) {
        return (isDefault() ? ROOT : NAMED + name + "/") + file;
    }

    /** Returns the path of the CA certificates. */
    public String caFile() {
        return file(Bundle.CA);
    }

    /** Returns the copy of the bundle, which shows that an installation has completed. */
    public String installedBundle() {
        return file("host.bundle");
    }

    /** Returns the directory with a file for each server of the host agent. */
    public String serverDirectory() {
        return file("servers");
    }

    public String serverFile(InventoryNode node) {
        return serverDirectory() + "/" + node.name() + ".yaml";
    }

    public String dataDirectory() {
        return "/var/lib/slotkeeper/" + withName("coordinator", "@");
    }

    public String coordinatorUnit() {
        return withName("slotkeeper-coordinator", "@") + ".service";
    }

    public String hostAgentUnit() {
        return withName("slotkeeper-host-agent", "@") + ".service";
    }

    /** Returns the name of the service and the timer for backups, without the suffix. */
    public String backupUnits() {
        return withName("slotkeeper-backup", "-");
    }

    /** Returns this installation's port for one of the defaults in {@link Port}. */
    public int port(int byDefault) {
        return byDefault + portOffset;
    }

    private String withName(String base, String separator) {
        return isDefault() ? base : base + separator + name;
    }
}
