package io.slotkeeper.bus.access;

import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collections;
import java.util.Optional;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/** What a process may be to the others. Its certificate says so by an organizational unit of the subject; each includes the one before. */
public enum ClusterRole {
    /** To report, and to do what coordinators order. */
    AGENT("slotkeeper-agent", "an agent"),
    /** To decide, and to give orders. */
    COORDINATOR("slotkeeper-coordinator", "a coordinator");

    private static final String UNIT = "OU";

    private final String unit;
    private final String text;

    ClusterRole(String unit, String text) {
        this.unit = unit;
        this.text = text;
    }

    /** The organizational unit that stands for it. */
    public String unit() {
        return unit;
    }

    /** Who has it, with an article. */
    String text() {
        return text;
    }

    /** Whether it allows what needs the other one. */
    public boolean includes(ClusterRole needed) {
        return compareTo(needed) >= 0;
    }

    /** The highest role that a certificate names; empty when it names none, as one made for something else. */
    public static Optional<ClusterRole> of(X509Certificate certificate) {
        try {
            return new LdapName(certificate.getSubjectX500Principal().getName())
                    .getRdns().stream()
                            .flatMap(ClusterRole::units)
                            .flatMap(named -> Arrays.stream(values()).filter(role -> role.unit.equalsIgnoreCase(named)))
                            .max(ClusterRole::compareTo);
        } catch (InvalidNameException e) {
            return Optional.empty();
        }
    }

    /** Some authorities write all units into one part of the name. */
    private static Stream<String> units(Rdn part) {
        Attribute units = part.toAttributes().get(UNIT);
        try {
            return units == null
                    ? Stream.empty()
                    : Collections.list(units.getAll()).stream().map(String::valueOf);
        } catch (NamingException e) {
            return Stream.empty();
        }
    }
}
