package io.slotkeeper.cli.server;

import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The flag for the display name of a cluster. */
final class ClusterNameOption {

    @Option(
            names = "--cluster-name",
            paramLabel = "NAME",
            converter = Converter.class,
            description = "Name that `slotkeeper status` and the dashboard show, up to 63 letters, digits, dots,"
                    + " dashes and underscores. Use the same name on all coordinators.")
    String clusterName;

    Optional<String> value() {
        return Optional.ofNullable(clusterName);
    }

    /** Accepts only names that are safe to print in a terminal. */
    static final class Converter implements ITypeConverter<String> {

        private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,63}");

        @Override
        public String convert(String name) {
            if (!NAME.matcher(name).matches()) {
                throw new TypeConversionException("'" + name
                        + "' is not a valid cluster name: use 1 to 63 letters, digits, dots, dashes and underscores");
            }
            return name;
        }
    }
}
