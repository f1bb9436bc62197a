package io.slotkeeper.cli.setup.inventory;

import java.util.OptionalInt;

/**
 * A host of the inventory.
 *
 * @param name also the ID of its coordinator
 * @param address an IP address without brackets, or a DNS name
 * @param zone empty if the inventory gives none
 * @param priority the promotion priority of its servers
 */
public record Host(String name, String address, String zone, OptionalInt priority) {
    /** Returns the base name of the certificate of this host's coordinator. */
    public String coordinatorCertificate() {
        return name + "-coordinator";
    }

    /** Returns the base name of the certificate of this host's host agent. */
    public String agentCertificate() {
        return name + "-agent";
    }

    /** Returns {@code ADDRESS:PORT}, with an IPv6 address in brackets. */
    public String endpoint(int port) {
        return (address.contains(":") ? "[" + address + "]" : address) + ":" + port;
    }
}
