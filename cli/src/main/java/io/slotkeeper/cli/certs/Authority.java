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
 * An authority of the cluster's own: {@code ca.crt} and {@code ca.key} in a directory, and beside them the certificates that it has signed. Each
 * serves towards agents and coordinators, and as the certificate of REST or of a Redis node on the same host.
 */
public final class Authority implements AutoCloseable {
    private static final String ALIAS = "ca";
    private static final int AUTHORITY_DAYS = 3650;

    private final Path directory;
    private final Keytool keytool;

    private Authority(Path directory, Keytool keytool) {
        this.directory = directory;
        this.keytool = keytool;
    }

    /**
     * Opens the authority of a directory, which is made when there is none.
     *
     * @throws CommandFailure if there is half of one, or it cannot be used
     */
    public static Authority in(Path directory) {
        Path certificate = directory.resolve(ALIAS + ".crt");
        Path key = directory.resolve(ALIAS + ".key");
        return attempt(directory, () -> {
            Files.createDirectories(directory);
            if (Files.exists(certificate) != Files.exists(key)) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        directory + " holds only one of ca.crt and ca.key. Bring the other one back, or choose another"
                                + " directory for a new authority.");
            }
            Keytool keytool = new Keytool();
            try {
                if (Files.exists(key)) {
                    var known = PemFile.readCertificate(certificate);
                    keytool.put(
                            ALIAS,
                            new Entry(PemFile.readKey(key, known.getPublicKey().getAlgorithm()), known));
                } else {
                    Entry made = keytool.make(
                            ALIAS,
                            "CN=Slotkeeper authority",
                            AUTHORITY_DAYS,
                            "-ext",
                            "bc:critical=ca:true",
                            "-ext",
                            "ku:critical=keyCertSign,cRLSign");
                    PemFile.writeKey(key, made.key());
                    PemFile.writeCertificate(certificate, made.certificate());
                }
                return new Authority(directory, keytool);
            } catch (IOException | GeneralSecurityException | RuntimeException e) {
                keytool.close();
                throw e;
            }
        });
    }

    /**
     * Makes a certificate, in place of an earlier one of the name.
     *
     * @param name of the files, and the common name
     * @param addresses host names and IP addresses that clients may know its owner by
     * @param days how long it is valid
     */
    public ClusterFiles issue(String name, ClusterRole role, List<String> addresses, int days) {
        Set<String> known = new LinkedHashSet<>(addresses);
        known.addAll(List.of("localhost", "127.0.0.1"));
        String names = known.stream()
                .map(address -> (isNumeric(address) ? "ip:" : "dns:") + address)
                .collect(Collectors.joining(","));
        return attempt(directory, () -> {
            Entry made = keytool.make(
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
            PemFile.writeKey(key, made.key());
            PemFile.writeCertificate(certificate, made.certificate());
            return new ClusterFiles(directory.resolve(ALIAS + ".crt"), certificate, key);
        });
    }

    /** As opposed to a name, which never ends with a number or holds a colon. */
    private static boolean isNumeric(String address) {
        return address.indexOf(':') >= 0 || address.matches("\\d+(\\.\\d+){3}");
    }

    @FunctionalInterface
    private interface Work<T> {
        T run() throws IOException, GeneralSecurityException;
    }

    private static <T> T attempt(Path directory, Work<T> work) {
        try {
            return work.run();
        } catch (IOException | GeneralSecurityException e) {
            throw new CommandFailure(
                    ExitCode.FAILED, "No certificate can be made in " + directory + ": " + e.getMessage() + ".", e);
        }
    }

    @Override
    public void close() {
        attempt(directory, () -> {
            keytool.close();
            return null;
        });
    }
}
