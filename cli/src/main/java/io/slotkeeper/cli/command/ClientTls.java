package io.slotkeeper.cli.command;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/** Creates TLS contexts for the Redis connections that a command opens itself. */
public final class ClientTls {
    private ClientTls() {}

    /**
     * Creates a client context from PEM files.
     *
     * @param flag the flag that enabled TLS, for the error message
     * @param caFile the CA certificates, or null for Java's trust store
     * @param certificate the client certificate, or null for none
     * @param key the private key of the client certificate
     */
    public static SSLContext context(String flag, Path caFile, Path certificate, Path key) {
        try {
            SslContextBuilder client = SslContextBuilder.forClient().sslProvider(SslProvider.JDK);
            if (caFile != null) {
                client.trustManager(caFile.toFile());
            }
            if (certificate != null) {
                client.keyManager(certificate.toFile(), key.toFile());
            }
            return ((JdkSslContext) client.build()).context();
        } catch (SSLException | IllegalArgumentException e) {
            throw new CommandFailure(
                    ExitCode.USAGE, "Cannot use the TLS files for " + flag + ": " + e.getMessage() + ".", e);
        }
    }
}
