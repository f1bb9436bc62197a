package io.slotkeeper.cli.command;

import io.slotkeeper.admin.ClientAccess;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.net.UrlAuthority;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The flags that select the coordinators and authenticate to them. */
final class ClientOptions {
    @Option(
            names = "--coordinator",
            paramLabel = "URL",
            split = ",",
            defaultValue = "http://127.0.0.1:8080",
            converter = UrlConverter.class,
            description = "Comma-separated coordinator URLs, tried in order. Default: ${DEFAULT-VALUE}.")
    List<URI> coordinators;

    @Option(
            names = "--api-token-file",
            paramLabel = "FILE",
            description = "File with the API token. Default: SLOTKEEPER_API_TOKEN, if set.")
    Path apiTokenFile;

    @Option(
            names = "--api-ca-file",
            paramLabel = "FILE",
            description = "CA certificates (PEM) for https. Default: Java's trust store.")
    Path apiCaFile;

    /** Declared only for the help. {@link io.slotkeeper.cli.Cli} reads the settings before the command line is parsed. */
    @Option(
            names = "--installation",
            paramLabel = "NAME",
            description =
                    "Takes these settings from NAME/client.yaml, in the working directory, ~/.config/slotkeeper or"
                            + " /etc/slotkeeper/installations. Default: SLOTKEEPER_INSTALLATION, if set.")
    String installation;

    CoordinatorClient client() {
        return new CoordinatorClient(
                coordinators,
                ClientAccess.read(apiTokenFile, System.getenv(ClientAccess.VARIABLE), apiCaFile, coordinators));
    }

    /** Parses a base URL. A bare {@code HOST:PORT} means {@code http}. */
    static final class UrlConverter implements ITypeConverter<URI> {
        private static final Set<String> SCHEMES = Set.of("http", "https");

        @Override
        public URI convert(String value) {
            try {
                String text = value.strip();
                boolean bare = !text.contains("://");
                URI url = URI.create(bare ? "http://" + text : text);
                if (SCHEMES.contains(url.getScheme().toLowerCase(Locale.ROOT))
                        && UrlAuthority.of(url)
                                .filter(authority -> !bare || authority.port() > 0)
                                .isPresent()) {
                    return url;
                }
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(errorMessage(value) + " (" + e.getMessage() + ")");
            }
            throw new TypeConversionException(errorMessage(value));
        }

        private static String errorMessage(String value) {
            return "'" + value + "' is not a coordinator URL: use http://HOST:PORT";
        }
    }
}
