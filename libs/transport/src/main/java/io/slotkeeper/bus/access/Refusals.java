package io.slotkeeper.bus.access;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs why connections are refused: whoever is refused tries again ten times a second, and is told of once a minute. Thread-safe. */
final class Refusals {
    private static final Logger LOG = LoggerFactory.getLogger(Refusals.class);
    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** Strangers may show ever new names. */
    private static final int MOST = 100;

    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

    private final Map<String, Long> told = new HashMap<>();

    /** Text of strangers stays within its line. */
    synchronized void tell(String reason) {
        String text = CONTROL.matcher(reason).replaceAll("?");
        long now = System.nanoTime();
        told.values().removeIf(since -> now - since > QUIET_NANOS);
        if (told.size() < MOST && told.putIfAbsent(text, now) == null) {
            LOG.warn("A connection was refused: {}", text);
        }
    }
}
