package io.slotkeeper.blackbox.differential;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * What one run did to the application. It is one line of the results file.
 *
 * @param error why the run could not be measured, or empty
 * @param servers what became of the servers, which are named by their first role
 */
public record Measurement(Run run, String error, Loss loss, Outage outage, Servers servers, long seconds) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * @param writes the writers' acknowledged writes that are gone
     * @param keys the keys of the {@link Ledger} that are gone, or back after their deletion
     * @param tail whether the lost writes are {@linkplain Writes#isTail the tail of a failover}
     * @param report how the manager reported a failover's loss, or empty
     */
    record Loss(long writes, long keys, boolean tail, String report) {
        static final Loss NOTHING = new Loss(0, 0, false, "");

        boolean any() {
            return writes > 0 || keys > 0;
        }
    }

    /** {@code ended} is false if the application was still not served when the run gave up. */
    record Outage(long millis, boolean ended) {
        @Override
        public String toString() {
            return ended ? String.format(Locale.ROOT, "%.1f s", millis / 1000.0) : "no recovery";
        }
    }

    /**
     * @param exited the servers that exited, although the incident did not stop them
     * @param survived the servers that did not exit so, and answered in the end
     */
    record Servers(List<String> exited, List<String> survived) {}

    public static Measurement failed(Run run, String error) {
        return new Measurement(run, error, Loss.NOTHING, new Outage(0, false), new Servers(List.of(), List.of()), 0);
    }

    public static Measurement parse(String line) throws IOException {
        return JSON.readValue(line, Measurement.class);
    }

    String toJson() throws IOException {
        return JSON.writeValueAsString(this);
    }

    public boolean measured() {
        return error.isEmpty();
    }

    /** The outage, and any loss or exit. */
    public String summary() {
        if (!measured()) {
            return "not measured: " + error;
        }
        List<String> parts = new ArrayList<>(List.of(outage.toString()));
        if (loss.writes() > 0) {
            parts.add(count(loss.writes(), "write") + " lost");
        }
        if (loss.keys() > 0) {
            parts.add(count(loss.keys(), "key") + " lost");
        }
        servers.exited().forEach(server -> parts.add(server + " exited"));
        return String.join(", ", parts);
    }

    private static String count(long count, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
    }
}
