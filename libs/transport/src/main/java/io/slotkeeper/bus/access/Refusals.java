package io.slotkeeper.bus.access;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs why connections were rejected. A rejected process retries ten times per second, so each reason is logged only
 * once per minute. Thread-safe.
 */
final class Refusals {
    private static final Logger LOG = LoggerFactory.getLogger(Refusals.class);
    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** Limits the number of remembered reasons, because an attacker could present endless new names. */
    private static final int MOST = 100;

    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

    private final Map<String, Long> told = new HashMap<>();

    /** Logs a reason. Control characters are replaced, so that remote input cannot forge log lines. */
    synchronized void tell(String reason) {
        String text = CONTROL.matcher(reason).replaceAll("?");
        long now = System.nanoTime();
        told.values().removeIf(since -> now - since > QUIET_NANOS);
        if (told.size() < MOST && told.putIfAbsent(text, now) == null) {
            LOG.warn("A connection was refused: {}", text);
        }
    }
}
