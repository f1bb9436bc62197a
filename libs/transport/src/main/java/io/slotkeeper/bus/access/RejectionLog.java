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
public final class RejectionLog {
    private static final Logger LOG = LoggerFactory.getLogger(RejectionLog.class);
    private static final long SUPPRESS_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** Limits the number of remembered reasons, because an attacker could present endless new names. */
    private static final int MAX_REASONS = 100;

    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

    private final Map<String, Long> loggedAt = new HashMap<>();

    /** Logs a reason. Control characters are replaced, so that remote input cannot forge log lines. */
    public synchronized void log(String reason) {
        String text = CONTROL.matcher(reason).replaceAll("?");
        long now = System.nanoTime();
        loggedAt.values().removeIf(since -> now - since > SUPPRESS_NANOS);
        if (loggedAt.size() < MAX_REASONS && loggedAt.putIfAbsent(text, now) == null) {
            LOG.warn("A connection was refused: {}", text);
        }
    }
}
