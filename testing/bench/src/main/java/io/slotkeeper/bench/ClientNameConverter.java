package io.slotkeeper.bench;

import io.slotkeeper.bench.clients.ClientLibrary;
import io.slotkeeper.bench.clients.ClientProgram;
import io.slotkeeper.bench.clients.MeasuredClient;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts the name of a client library, bundled or not. */
final class ClientNameConverter implements ITypeConverter<MeasuredClient> {
    @Override
    public MeasuredClient convert(String value) {
        Map<String, MeasuredClient> names = new LinkedHashMap<>();
        Stream.of(ClientLibrary.values()).forEach(client -> names.put(name(client), client));
        Stream.of(ClientProgram.values()).forEach(client -> names.put(name(client), client));
        MeasuredClient client = names.get(value);
        if (client == null) {
            throw new TypeConversionException(
                    "'" + value + "' is not a supported client: choose from " + String.join(", ", names.keySet()));
        }
        return client;
    }

    private static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
