package io.slotkeeper.bus.access;

import io.slotkeeper.core.protocol.AgentScope;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/**
 * The role of a process in mutual TLS. An organizational unit (OU) in the certificate's subject grants the role. Each
 * role includes the one before it.
 */
public enum ClusterRole {
    /** May send heartbeats and execute the commands of coordinators. */
    AGENT("slotkeeper-agent", "an agent"),
    /** May also make decisions and send commands. */
    COORDINATOR("slotkeeper-coordinator", "a coordinator");

    private static final String UNIT = "OU";

    private final String unit;
    private final String text;

    ClusterRole(String unit, String text) {
        this.unit = unit;
        this.text = text;
    }

    /** Returns the organizational unit that grants this role. */
    public String unit() {
        return unit;
    }

    /** Returns the role's name for messages, with an article. */
    String text() {
        return text;
    }

    /** Returns whether this role includes the required one. */
    public boolean includes(ClusterRole required) {
        return compareTo(required) >= 0;
    }

    /**
     * Returns the highest role that a certificate grants, or empty if it grants none, for example because it was issued
     * for another purpose.
     */
    public static Optional<ClusterRole> of(X509Certificate certificate) {
        return subject(certificate, UNIT)
                .flatMap(named -> Arrays.stream(values()).filter(role -> role.unit.equalsIgnoreCase(named)))
                .max(ClusterRole::compareTo);
    }

    /** Returns the limits of an agent certificate that has {@code OU=slotkeeper-group-NAME}. */
    public static Optional<AgentScope> scopeOf(X509Certificate certificate) {
        Set<String> groups = subject(certificate, UNIT)
                .filter(unit -> unit.startsWith(AgentScope.UNIT_PREFIX))
                .map(unit -> unit.substring(AgentScope.UNIT_PREFIX.length()))
                .collect(Collectors.toUnmodifiableSet());
        return groups.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new AgentScope(subject(certificate, "CN").findFirst().orElse(""), groups));
    }

    private static Stream<String> subject(X509Certificate certificate, String type) {
        try {
            return new LdapName(certificate.getSubjectX500Principal().getName())
                    .getRdns().stream().flatMap(part -> valuesOf(part, type));
        } catch (InvalidNameException e) {
            return Stream.empty();
        }
    }

    /** Returns the values in one part of a distinguished name. Some CAs put several OUs into the same part. */
    private static Stream<String> valuesOf(Rdn part, String type) {
        Attribute values = part.toAttributes().get(type);
        try {
            return values == null
                    ? Stream.empty()
                    : Collections.list(values.getAll()).stream().map(String::valueOf);
        } catch (NamingException e) {
            return Stream.empty();
        }
    }
}
