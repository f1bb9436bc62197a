package io.slotkeeper.cli.command;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/** Encryption of connections that a command opens itself. */
public final class ClientTls {
    private ClientTls() {}

    /**
     * Reads PEM files.
     *
     * @param flag that asks for encryption
     * @param authorities may be null, for those that Java trusts
     * @param certificate may be null, for none
     * @param key of that certificate
     */
    public static SSLContext context(String flag, Path authorities, Path certificate, Path key) {
        try {
            SslContextBuilder client = SslContextBuilder.forClient().sslProvider(SslProvider.JDK);
            if (authorities != null) {
                client.trustManager(authorities.toFile());
            }
            if (certificate != null) {
                client.keyManager(certificate.toFile(), key.toFile());
            }
            return ((JdkSslContext) client.build()).context();
        } catch (SSLException | IllegalArgumentException e) {
            throw new CommandFailure(
                    ExitCode.USAGE, "The files for " + flag + " cannot be used together: " + e.getMessage() + ".", e);
        }
    }
}
