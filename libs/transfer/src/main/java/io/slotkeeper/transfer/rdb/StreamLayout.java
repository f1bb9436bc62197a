package io.slotkeeper.transfer.rdb;

import java.io.IOException;
import java.util.Set;

/**
 * Walks a serialized stream. Each encoding only adds sections to the one before, so omitting them yields the older encoding.
 *
 * <pre>
 * 1  Redis 5    entries, length, last ID, groups with pending entries and consumers
 * 2  Redis 7.0  first ID, highest deleted ID, entries added; entries read by each group
 * 3  Redis 7.2  active time of each consumer
 * 4  Redis 8.6  settings, message IDs and counters of idempotent producers
 * 5  Redis 8.8  entries of each group that were released with XNACK
 * </pre>
 */
record StreamLayout(RdbInput in, int encoding, Set<ValueFeature> found, SectionListener listener) {
    private static final int ID_BYTES = 16;

    /** Receives, in order, the position of each section that an encoding after the first has added. */
    interface SectionListener {
        void onSection(int sinceEncoding, long from, long to);
    }

    private interface Section {
        void skip() throws IOException;
    }

    void scan() throws IOException {
        for (long nodes = in.length(); nodes > 0; nodes--) {
            in.skipText();
            in.skipText();
        }
        numbers(3);
        since(2, () -> numbers(5));
        for (long groups = in.length(); groups > 0; groups--) {
            group();
        }
        since(4, this::producers);
    }

    private void group() throws IOException {
        in.skipText();
        numbers(2);
        since(2, () -> numbers(1));
        for (long pending = in.length(); pending > 0; pending--) {
            in.skip(ID_BYTES + Long.BYTES);
            in.number();
        }
        for (long consumers = in.length(); consumers > 0; consumers--) {
            in.skipText();
            in.skip(Long.BYTES);
            since(3, () -> in.skip(Long.BYTES));
            ids();
        }
        since(5, () -> {
            if (ids() > 0) {
                found.add(ValueFeature.RELEASED_ENTRIES);
            }
        });
    }

    private void producers() throws IOException {
        numbers(2);
        for (long producers = in.length(); producers > 0; producers--) {
            in.skipText();
            for (long messages = in.length(); messages > 0; messages--) {
                found.add(ValueFeature.IDEMPOTENT_PRODUCERS);
                in.skipText();
                numbers(2);
            }
        }
        numbers(2);
    }

    /** Skips a list of IDs and returns their count. */
    private long ids() throws IOException {
        long count = in.length();
        for (long left = count; left > 0; left--) {
            in.skip(ID_BYTES);
        }
        return count;
    }

    private void numbers(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            in.number();
        }
    }

    private void since(int firstEncoding, Section section) throws IOException {
        if (encoding >= firstEncoding) {
            long from = in.position();
            section.skip();
            listener.onSection(firstEncoding, from, in.position());
        }
    }
}
