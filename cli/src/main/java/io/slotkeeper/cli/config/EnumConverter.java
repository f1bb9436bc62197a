package io.slotkeeper.cli.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses an enum constant from its lower-case name with dashes. The error message lists all valid names. */
public abstract class EnumConverter<E extends Enum<E>> implements ITypeConverter<E> {
    private final Class<E> type;
    private final String errorText;

    /**
     * Creates a converter.
     *
     * @param errorText the error text that follows an invalid value, for example {@code is not a mode}
     */
    protected EnumConverter(Class<E> type, String errorText) {
        this.type = type;
        this.errorText = errorText;
    }

    /**
     * Reads the enum's constants only here, because converters are instantiated for all commands, not only the one that
     * runs.
     */
    @Override
    public final E convert(String value) {
        List<String> names = new ArrayList<>();
        for (E constant : type.getEnumConstants()) {
            String name = constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
            if (name.equals(value)) {
                return constant;
            }
            names.add(name);
        }
        String last = names.remove(names.size() - 1);
        throw new TypeConversionException(
                "'" + value + "' " + errorText + ": use " + String.join(", ", names) + " or " + last);
    }
}
