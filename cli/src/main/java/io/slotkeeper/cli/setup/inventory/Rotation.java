package io.slotkeeper.cli.setup.inventory;

import io.slotkeeper.cli.certs.CertificateAuthority;
import io.slotkeeper.cli.certs.Tokens;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.io.IOException;
import java.util.List;

/**
 * Replaces secrets so that the old and the new ones overlap. Each step ends with an installation on all hosts. The files show the
 * step, so every call can be repeated after an interruption.
 *
 * <pre>
 * step       passwords and tokens                        CA
 * accept     NAME.next is valid too                      ca.crt also has the CA in ca.next
 * use        it becomes NAME, and NAME.previous stays    that CA issues all certificates
 * revoke     NAME.previous is deleted                    the CA in ca.crt.previous leaves ca.crt
 * </pre>
 *
 * <p>Clients need a new password or token after the second step, and a new CA after the first. {@link #begin} stops there.
 *
 * @param installAll brings all hosts up to date with the directory
 */
public record Rotation(Secrets secrets, Installer installAll) {
    private static final String NEXT_CA = "ca" + Secrets.NEXT;
    private static final String PREVIOUS_CA = Bundle.CA + Secrets.PREVIOUS;
    private static final String CA_KEY = "ca.key";

    /** Installs the directory on all hosts. */
    public interface Installer {
        void run(String step) throws IOException;
    }

    /** Makes new passwords or tokens valid, and switches Slotkeeper to them. */
    public void begin(List<String> names) throws IOException {
        for (String name : names) {
            if (secrets.has(name + Secrets.NEXT)
                    && secrets.has(name + Secrets.PREVIOUS)
                    && !secrets.read(name).equals(secrets.read(name + Secrets.PREVIOUS))
                    && !secrets.read(name).equals(secrets.read(name + Secrets.NEXT))) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "The last rotation of " + name + " is not finished. Move " + name + Secrets.NEXT
                                + " away, and run this command with --finish.");
            }
            if (!secrets.has(name + Secrets.NEXT) && !secrets.has(name + Secrets.PREVIOUS)) {
                secrets.write(name + Secrets.NEXT, Tokens.random());
            }
        }
        List<String> pending =
                names.stream().filter(name -> secrets.has(name + Secrets.NEXT)).toList();
        if (!pending.isEmpty()) {
            installAll.run("Accepting the old and the new values");
        }
        for (String name : pending) {
            if (!secrets.has(name + Secrets.PREVIOUS)) {
                secrets.write(name + Secrets.PREVIOUS, secrets.read(name));
            }
            secrets.write(name, secrets.read(name + Secrets.NEXT));
            secrets.delete(name + Secrets.NEXT);
        }
        installAll.run("Using the new values");
    }

    /** Revokes the old passwords or tokens. */
    public void finish(List<String> names) throws IOException {
        if (names.stream().anyMatch(name -> secrets.has(name + Secrets.NEXT))) {
            throw new CommandFailure(
                    ExitCode.FAILED, "The new values are not in use yet. Run this command without --finish first.");
        }
        installAll.run("Checking that all hosts use the new values");
        for (String name : names) {
            secrets.delete(name + Secrets.PREVIOUS);
        }
        installAll.run("Revoking the old values");
    }

    /** Issues all certificates again. */
    public void renewCertificates(Inventory inventory) throws IOException {
        for (Host host : inventory.coordinators()) {
            secrets.delete(host.coordinatorCertificate() + ".key");
        }
        for (InventoryNode node : inventory.nodes()) {
            secrets.delete(node.name() + ".key");
            secrets.delete(node.host().agentCertificate() + ".key");
        }
        installAll.run("Using new certificates");
    }

    /** Makes all hosts trust a new CA. */
    public void beginAuthority() throws IOException {
        if (secrets.has(PREVIOUS_CA)) {
            throw new CommandFailure(
                    ExitCode.FAILED, "The last change of the CA was interrupted. Complete it with --finish.");
        }
        CertificateAuthority.open(next().directory());
        String added = next().read(Bundle.CA);
        secrets.write(Bundle.CA, trustedExcept(added) + "\n" + added);
        installAll.run("Trusting the old and the new CA");
    }

    /** Replaces all certificates with those of the new CA, and then distrusts the old one. */
    public void finishAuthority() throws IOException {
        if (next().has(CA_KEY)) {
            String added = next().read(Bundle.CA);
            if (!secrets.has(PREVIOUS_CA)) {
                beginAuthority();
                secrets.write(PREVIOUS_CA, trustedExcept(added));
            }
            // The first certificate is the one that signs.
            secrets.write(Bundle.CA, added + "\n" + secrets.read(PREVIOUS_CA));
            secrets.write(CA_KEY, next().read(CA_KEY));
            next().delete(CA_KEY);
        }
        next().delete(Bundle.CA);
        secrets.delete(NEXT_CA);
        installAll.run("Using certificates of the new CA");
        if (secrets.has(PREVIOUS_CA)) {
            secrets.write(Bundle.CA, trustedExcept(secrets.read(PREVIOUS_CA)));
            secrets.delete(PREVIOUS_CA);
            installAll.run("Distrusting the old CA");
        }
    }

    private Secrets next() {
        return new Secrets(secrets.directory().resolve(NEXT_CA));
    }

    private String trustedExcept(String certificates) {
        return secrets.read(Bundle.CA).replace(certificates, "").strip();
    }
}
