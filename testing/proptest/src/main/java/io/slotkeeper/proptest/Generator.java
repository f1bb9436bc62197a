package io.slotkeeper.proptest;

/** Produces values of one domain. {@link Generators} has the implementations. */
@FunctionalInterface
public interface Generator<T> {
    /** Returns a value that depends only on the numbers taken from the source, so that a seed repeats it. */
    T generate(Source source);
}
