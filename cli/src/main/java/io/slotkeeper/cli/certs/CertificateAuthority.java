package io.slotkeeper.cli.certs;

import io.slotkeeper.bus.access.ClusterFiles;
import io.slotkeeper.bus.access.ClusterRole;
import io.slotkeeper.cli.certs.Keytool.Entry;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A private CA for the cluster. Its directory holds {@code ca.crt}, {@code ca.key} and the certificates that it has
 * issued. Each certificate is valid between agents and coordinators, and also for the REST API or a Redis node on the
 * same host.
 */
public final class CertificateAuthority implements AutoCloseable {
    private static final String ALIAS = "ca";
    private static final int CA_VALIDITY_DAYS = 3650;

    private final Path directory;
    private final Keytool keytool;

    private CertificateAuthority(Path directory, Keytool keytool) {
        this.directory = directory;
        this.keytool = keytool;
    }

    /**
     * Opens the CA in a directory, and creates it if there is none.
     *
     * @throws CommandFailure if only one of the CA's two files exists, or the files cannot be used
     */
    public static CertificateAuthority open(Path directory) {
        Path certificate = directory.resolve(ALIAS + ".crt");
        Path key = directory.resolve(ALIAS + ".key");
        return runOrFail(directory, () -> {
            Files.createDirectories(directory);
            if (Files.exists(certificate) != Files.exists(key)) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        directory
                                + " contains only one of ca.crt and ca.key. Restore the missing file, or choose another"
                                + " directory for a new CA.");
            }
            Keytool keytool = new Keytool();
            try {
                if (Files.exists(key)) {
                    var known = PemFile.readCertificate(certificate);
                    keytool.put(
                            ALIAS,
                            new Entry(PemFile.readKey(key, known.getPublicKey().getAlgorithm()), known));
                } else {
                    Entry generated = keytool.generate(
                            ALIAS,
                            "CN=Slotkeeper authority",
                            CA_VALIDITY_DAYS,
                            "-ext",
                            "bc:critical=ca:true",
                            "-ext",
                            "ku:critical=keyCertSign,cRLSign");
                    PemFile.writeKey(key, generated.key());
                    PemFile.writeCertificate(certificate, generated.certificate());
                }
                return new CertificateAuthority(directory, keytool);
            } catch (IOException | GeneralSecurityException | RuntimeException e) {
                keytool.close();
                throw e;
            }
        });
    }

    /**
     * Issues a certificate. It replaces an existing certificate with the same name.
     *
     * @param name the base name of the files, and the certificate's common name
     * @param addresses host names and IP addresses for the subject alternative names
     * @param days the validity period
     */
    public ClusterFiles issue(String name, ClusterRole role, List<String> addresses, int days) {
        Set<String> hosts = new LinkedHashSet<>(addresses);
        hosts.addAll(List.of("localhost", "127.0.0.1"));
        String names = hosts.stream()
                .map(address -> (isIpAddress(address) ? "ip:" : "dns:") + address)
                .collect(Collectors.joining(","));
        return runOrFail(directory, () -> {
            Entry generated = keytool.generate(
                    "member-" + name,
                    "CN=" + name + ",OU=" + role.unit(),
                    days,
                    "-signer",
                    ALIAS,
                    "-ext",
                    "san=" + names,
                    "-ext",
                    "ku:critical=digitalSignature",
                    "-ext",
                    "eku=serverAuth,clientAuth");
            Path certificate = directory.resolve(name + ".crt");
            Path key = directory.resolve(name + ".key");
            PemFile.writeKey(key, generated.key());
            PemFile.writeCertificate(certificate, generated.certificate());
            return new ClusterFiles(directory.resolve(ALIAS + ".crt"), certificate, key);
        });
    }

    /** Returns whether this is an IP address. A host name never ends with a number or contains a colon. */
    private static boolean isIpAddress(String address) {
        return address.indexOf(':') >= 0 || address.matches("\\d+(\\.\\d+){3}");
    }

    @FunctionalInterface
    private interface Work<T> {
        T run() throws IOException, GeneralSecurityException;
    }

    private static <T> T runOrFail(Path directory, Work<T> work) {
        try {
            return work.run();
        } catch (IOException | GeneralSecurityException e) {
            throw new CommandFailure(
                    ExitCode.FAILED, "Cannot create a certificate in " + directory + ": " + e.getMessage() + ".", e);
        }
    }

    @Override
    public void close() {
        runOrFail(directory, () -> {
            keytool.close();
            return null;
        });
    }
}
