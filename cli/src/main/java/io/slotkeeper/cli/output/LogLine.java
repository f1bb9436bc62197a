package io.slotkeeper.cli.output;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.Context;
import ch.qos.logback.core.LayoutBase;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/**
 * Formats a log line as {@code 2026-01-02 03:04:05.678 INFO  control shard=s1 term=2 - text}, with the MDC fields that
 * are present. A Logback pattern would run a regular expression for each field of each line, and keep 130 classes
 * loaded in every agent.
 */
public final class LogLine extends LayoutBase<ILoggingEvent> {
    private static final List<String> FIELDS = List.of("cluster", "shard", "node", "term", "version");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneId.systemDefault());

    private LogLine() {}

    /** Returns a started encoder for an appender in the given context. */
    public static Encoder<ILoggingEvent> encoder(Context context) {
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setContext(context);
        encoder.setLayout(new LogLine());
        encoder.start();
        return encoder;
    }

    @Override
    public String doLayout(ILoggingEvent event) {
        String level = event.getLevel().toString();
        String logger = event.getLoggerName();
        StringBuilder line = new StringBuilder(TIME.format(event.getInstant()))
                .append(' ')
                .append(level)
                .append(level.length() < "ERROR".length() ? "  " : " ")
                .append(logger, logger.lastIndexOf('.') + 1, logger.length());
        for (String field : FIELDS) {
            String value = event.getMDCPropertyMap().get(field);
            if (value != null && !value.isEmpty()) {
                line.append(' ').append(field).append('=').append(value);
            }
        }
        line.append(" - ").append(event.getFormattedMessage()).append(System.lineSeparator());
        return line.append(ThrowableProxyUtil.asString(event.getThrowableProxy()))
                .toString();
    }
}
