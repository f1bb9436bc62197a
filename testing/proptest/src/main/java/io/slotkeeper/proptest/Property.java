package io.slotkeeper.proptest;

import java.util.SplittableRandom;

/**
 * Runs the body of a test many times with generated input.
 *
 * <pre>{@code
 * Property.check(200, input -> {
 *     int parts = input.draw("parts", ints(1, 500));
 *     assertThat(SlotSplit.even(parts)).hasSize(parts);
 * });
 * }</pre>
 *
 * <p>The first try draws the minimum of every generator, and the second try draws the maximum. After that, every tenth
 * try draws a random combination of edge values, and the other tries draw random values.
 *
 * <p>Each run uses a new seed unless {@code -Dslotkeeper.seed=N} sets one. A failure reports the seed, the input and the
 * Maven options that repeat it. The input is not shrunk. All tries run on the calling thread and share the test
 * instance, so the body must reset any fields that it changes.
 */
public final class Property {
    static final String SEED_PROPERTY = "slotkeeper.seed";

    private static final int MAX_DISCARDS_PER_TRY = 5;

    /** One try of a property. It fails by throwing. */
    @FunctionalInterface
    public interface Body {
        void run(Input input) throws Exception;
    }

    private Property() {}

    /**
     * Runs the body until it has passed {@code tries} times. Tries that {@link Input#assume} discards do not count.
     *
     * @throws AssertionError if a try fails, or if more than five times {@code tries} are discarded
     */
    public static void check(int tries, Body body) {
        String configured = System.getProperty(SEED_PROPERTY);
        check(tries, configured == null ? new SplittableRandom().nextLong() : Long.parseLong(configured), body);
    }

    static void check(int tries, long seed, Body body) {
        if (tries < 1) {
            throw new IllegalArgumentException("tries must be at least 1, but is " + tries);
        }
        SplittableRandom random = new SplittableRandom(seed);
        int discarded = 0;
        for (int attempt = 0; attempt - discarded < tries; attempt++) {
            Input input = new Input(Source.forAttempt(attempt, random));
            try {
                body.run(input);
            } catch (Input.Discarded e) {
                if (++discarded > MAX_DISCARDS_PER_TRY * tries) {
                    String problem = "Property discarded " + discarded + " of " + (attempt + 1) + " tries";
                    throw failure(problem, seed, input, e);
                }
            } catch (Exception | Error e) {
                throw failure("Property failed on try " + (attempt + 1), seed, input, e);
            }
        }
    }

    private static AssertionError failure(String problem, long seed, Input input, Throwable cause) {
        String message = problem + " with seed " + seed + ".\n"
                + "Input:\n" + input.describe()
                + "Repeat with: ./mvnw test -Dtest='" + callingTest() + "' -Dsurefire.failIfNoSpecifiedTests=false"
                + " -D" + SEED_PROPERTY + "=" + seed + "\n"
                + "Cause: " + cause;
        return new AssertionError(message, cause);
    }

    /** Returns the nearest method of a {@code *Test} class on the stack, in the syntax of {@code -Dtest}. */
    private static String callingTest() {
        return StackWalker.getInstance()
                .walk(frames -> frames.filter(frame -> frame.getClassName().endsWith("Test")
                                && !frame.getMethodName().startsWith("lambda$"))
                        .map(frame -> frame.getClassName().replaceFirst(".*\\.", "") + "#" + frame.getMethodName())
                        .findFirst()
                        .orElse("TEST_CLASS"));
    }
}
