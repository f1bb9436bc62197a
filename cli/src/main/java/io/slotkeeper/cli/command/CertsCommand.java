package io.slotkeeper.cli.command;

import io.slotkeeper.bus.access.ClusterFiles;
import io.slotkeeper.bus.access.ClusterRole;
import io.slotkeeper.cli.certs.CertificateAuthority;
import io.slotkeeper.cli.certs.Tokens;
import io.slotkeeper.cli.config.CountConverter;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.core.protocol.GroupReport;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** {@code slotkeeper certs}. */
@Command(
        name = "certs",
        mixinStandardHelpOptions = true,
        description = {
            "Creates a CA, certificates for mutual TLS between agents and coordinators, and an admin token.",
            "Run it again with the same --dir to add hosts or to renew certificates."
        })
public final class CertsCommand implements Callable<Integer> {
    @Spec
    CommandSpec spec;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            defaultValue = "certs",
            description =
                    "Directory for ca.crt, ca.key, NAME.crt, NAME.key, tokens and admin-token. Keep ca.key off the cluster's"
                            + " hosts: it can issue coordinator certificates. Default: ${DEFAULT-VALUE}.")
    Path dir;

    @Option(
            names = "--for-coordinator",
            paramLabel = "NAME[=ADDRESS,…]",
            converter = Member.Converter.class,
            description = "Issues a coordinator certificate, with the host names and IP addresses that REST"
                    + " clients use. Repeatable.")
    List<Member> coordinators = List.of();

    @Option(
            names = "--for-agent",
            paramLabel = "NAME[=ADDRESS,…]",
            converter = Member.Converter.class,
            description =
                    "Issues an agent certificate, with the addresses of its host; agents may share one. Repeatable.")
    List<Member> agents = List.of();

    @Option(
            names = "--for-group",
            paramLabel = "NAME",
            description = "Makes each agent certificate valid only in this group, and only for the agent of its name.")
    String group;

    @Option(
            names = "--days",
            paramLabel = "N",
            defaultValue = "397",
            converter = CountConverter.Days.class,
            description = "Validity of the new certificates in days, 1 to 3650. Default: ${DEFAULT-VALUE}.")
    int days;

    /** The subject of a certificate. */
    record Member(String name, List<String> addresses) {
        static final class Converter implements ITypeConverter<Member> {
            private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,63}");
            private static final Pattern ADDRESS = Pattern.compile("[A-Za-z0-9._:-]{1,253}");

            @Override
            public Member convert(String given) {
                String[] parts = given.split("=", 2);
                String name = parts[0].strip();
                if (!NAME.matcher(name).matches() || name.equals("ca") || name.startsWith(".")) {
                    throw new TypeConversionException("'" + name
                            + "' is not a valid certificate name: use 1 to 63 letters, digits, dots, dashes and"
                            + " underscores; the name ca is reserved");
                }
                List<String> addresses = parts.length == 1
                        ? List.of()
                        : Arrays.stream(parts[1].split(",")).map(String::strip).toList();
                for (String address : addresses) {
                    if (!ADDRESS.matcher(address).matches()) {
                        throw new TypeConversionException("'" + address + "' is neither a host name nor an IP address");
                    }
                }
                return new Member(name, addresses);
            }
        }
    }

    @Override
    public Integer call() {
        List<Member> all = new ArrayList<>(coordinators);
        all.addAll(agents);
        if (all.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "Name at least one certificate to issue, for example: --for-coordinator c1=10.0.0.1"
                            + " --for-agent a1=10.0.0.4");
        }
        Set<String> names = new HashSet<>();
        for (Member member : all) {
            if (!names.add(member.name())) {
                throw new ParameterException(
                        spec.commandLine(),
                        "The certificate name " + member.name()
                                + " is used twice. Give each certificate a unique name.");
            }
        }
        Terminal terminal = Terminal.of(spec);
        if (group != null && (!GroupReport.NAME.matcher(group).matches() || agents.isEmpty())) {
            throw new ParameterException(
                    spec.commandLine(), "--for-group needs the name of a group, and at least one --for-agent.");
        }
        CertificateAuthority authority = CertificateAuthority.open(dir);
        coordinators.forEach(each -> issue(authority, each, ClusterRole.COORDINATOR, terminal));
        agents.forEach(each -> issue(authority, each, ClusterRole.AGENT, terminal));
        return 0;
    }

    private void issue(CertificateAuthority authority, Member member, ClusterRole role, Terminal terminal) {
        ClusterFiles files = role == ClusterRole.AGENT && group != null
                ? authority.issueInGroup(member.name(), group, member.addresses(), days)
                : authority.issue(member.name(), role, member.addresses(), days);
        terminal.line("--cluster-ca-file " + files.ca() + " --cluster-cert-file " + files.certificate()
                + " --cluster-key-file " + files.key()
                + (role == ClusterRole.COORDINATOR
                        ? " --api-tokens-file " + new Tokens(dir).create(false).list()
                        : ""));
    }
}
