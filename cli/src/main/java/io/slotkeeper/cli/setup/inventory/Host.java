package io.slotkeeper.cli.setup.inventory;

/**
 * A host of the inventory.
 *
 * @param name also the ID of its coordinator
 * @param address an IPv4 address or a DNS name
 * @param zone empty if the inventory gives none
 */
public record Host(String name, String address, String zone) {
    /** Returns the base name of the certificate of this host's coordinator. */
    public String coordinatorCertificate() {
        return name + "-coordinator";
    }
}
