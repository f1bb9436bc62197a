package io.slotkeeper.cli.command;

import io.slotkeeper.admin.ClientAccess;
import io.slotkeeper.admin.CoordinatorClient;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code --coordinator}: whom to ask. */
final class ClientOptions {
    @Option(
            names = "--coordinator",
            paramLabel = "URL",
            split = ",",
            defaultValue = "http://127.0.0.1:8080",
            converter = UrlConverter.class,
            description = "Coordinator to ask; repeatable, or a comma list: the next is tried when one is down."
                    + " Default: ${DEFAULT-VALUE}.")
    List<URI> coordinators;

    @Option(
            names = "--api-token-file",
            paramLabel = "FILE",
            description = "Holds the token for the coordinators in one line; else SLOTKEEPER_API_TOKEN, else none.")
    Path apiTokenFile;

    @Option(
            names = "--api-ca-file",
            paramLabel = "FILE",
            description =
                    "PEM file with the authorities of the coordinators' certificates, for https; else those that Java"
                            + " trusts.")
    Path apiCaFile;

    CoordinatorClient client() {
        return new CoordinatorClient(
                coordinators, ClientAccess.read(apiTokenFile, System.getenv(ClientAccess.VARIABLE), apiCaFile));
    }

    /** Base addresses; {@code HOST:PORT} is one, too. */
    static final class UrlConverter implements ITypeConverter<URI> {
        private static final Set<String> SCHEMES = Set.of("http", "https");

        @Override
        public URI convert(String value) {
            try {
                String text = value.strip();
                boolean bare = !text.contains("://");
                URI url = URI.create(bare ? "http://" + text : text);
                if (SCHEMES.contains(url.getScheme().toLowerCase(Locale.ROOT))
                        && url.getHost() != null
                        && (!bare || url.getPort() > 0)) {
                    return url;
                }
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(explain(value) + " (" + e.getMessage() + ")");
            }
            throw new TypeConversionException(explain(value));
        }

        private static String explain(String value) {
            return "'" + value + "' is not a coordinator's address: write http://HOST:PORT";
        }
    }
}
