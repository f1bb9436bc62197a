package io.slotkeeper.proptest;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The generators for {@link Input#draw}. All bounds are inclusive.
 *
 * <p>The edge values of a range are its bounds, their neighbours, and the numbers from -2 to 2 that it contains. Sizes are
 * ranges too, so collections are tried at their minimum and maximum size. About half of the random numbers are uniform;
 * the others favour small magnitudes.
 */
public final class Generators {
    /** The maximum size of strings, and of arrays and collections for which a test has no limit of its own. */
    public static final int MAX_SIZE = 255;

    private static final int MAX_DRAWS_PER_SET_ELEMENT = 100;

    private Generators() {}

    public static Generator<Boolean> booleans() {
        return oneOf(List.of(false, true));
    }

    public static Generator<Integer> ints(int min, int max) {
        Generator<Long> longs = longs(min, max);
        return source -> Math.toIntExact(longs.generate(source));
    }

    /** Any {@code long}, for example a seed. */
    public static Generator<Long> longs() {
        return longs(Long.MIN_VALUE, Long.MAX_VALUE);
    }

    public static Generator<Long> longs(long min, long max) {
        if (min > max) {
            throw new IllegalArgumentException("min " + min + " is greater than max " + max);
        }
        return source -> source.between(min, max);
    }

    /** One of the values. List a value several times to make it more likely. */
    public static <T> Generator<T> oneOf(List<T> values) {
        return source -> values.get(source.index(values.size()));
    }

    public static <E extends Enum<E>> Generator<E> enums(Class<E> type) {
        return oneOf(List.of(type.getEnumConstants()));
    }

    /** Arrays of any bytes. */
    public static Generator<byte[]> byteArrays(int minSize, int maxSize) {
        Generator<Integer> sizes = ints(minSize, maxSize);
        return source -> {
            byte[] bytes = new byte[sizes.generate(source)];
            for (int i = 0; i < bytes.length; i++) {
                bytes[i] = (byte) source.between(Byte.MIN_VALUE, Byte.MAX_VALUE);
            }
            return bytes;
        };
    }

    /** Strings of any UTF-16 code units, including control characters and lone surrogates. One in ten is a space. */
    public static Generator<String> strings() {
        Generator<Integer> sizes = ints(0, MAX_SIZE);
        return source -> {
            char[] chars = new char[sizes.generate(source)];
            for (int i = 0; i < chars.length; i++) {
                chars[i] = source.index(10) == 0 ? ' ' : (char) source.between(0, Character.MAX_VALUE);
            }
            return new String(chars);
        };
    }

    public static <T> Generator<List<T>> lists(Generator<T> elements, int minSize, int maxSize) {
        Generator<Integer> sizes = ints(minSize, maxSize);
        return source -> {
            int size = sizes.generate(source);
            List<T> list = new ArrayList<>(size);
            while (list.size() < size) {
                list.add(elements.generate(source));
            }
            return list;
        };
    }

    /** Sets of 0 to {@code maxSize} elements. A set is smaller if the generator has too few distinct values. */
    public static <T> Generator<Set<T>> sets(Generator<T> elements, int maxSize) {
        Generator<Integer> sizes = ints(0, maxSize);
        return source -> {
            int size = sizes.generate(source);
            Set<T> set = new LinkedHashSet<>();
            for (int draws = 0; set.size() < size && draws < size * MAX_DRAWS_PER_SET_ELEMENT; draws++) {
                set.add(elements.generate(draws < size ? source : source.randomized()));
            }
            return set;
        };
    }
}
