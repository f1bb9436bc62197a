package io.slotkeeper.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator.ExecutionStatus;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class LogConfiguratorTest {
    @Test
    void isUsedByEveryCommand() {
        LoggerContext logs = (LoggerContext) LoggerFactory.getILoggerFactory();
        assertThat(logs.getLogger("io.slotkeeper.cli").getEffectiveLevel()).isEqualTo(Level.INFO);
    }

    @Test
    void aLineShowsOnlyTheMdcFieldsThatAreSet() {
        LoggerContext logs = new LoggerContext();
        assertThat(new LogConfigurator().configure(logs)).isEqualTo(ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY);
        LoggingEvent event = new LoggingEvent(
                "", logs.getLogger("io.slotkeeper.core.Failovers"), Level.INFO, "a primary died", null, null);
        event.setMDCPropertyMap(Map.of("shard", "s1", "term", "7"));
        assertThat(line(logs, event))
                .matches(
                        "\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d\\.\\d{3} INFO  Failovers shard=s1 term=7 - a primary died\\R");
        assertThat(logs.getLogger(Logger.ROOT_LOGGER_NAME).getAppender("console"))
                .isNotNull();
    }

    @Test
    void aStackTraceFollowsItsLine() {
        LoggerContext logs = new LoggerContext();
        Exception failure = new IllegalStateException("outer", new IllegalArgumentException("inner"));
        LoggingEvent event =
                new LoggingEvent("", logs.getLogger("control"), Level.ERROR, "{} failed", failure, new Object[] {"it"});
        event.setMDCPropertyMap(Map.of());
        assertThat(line(logs, event))
                .containsSubsequence(
                        " ERROR control - it failed", "IllegalStateException: outer", "\tat ", "Caused by: ", "inner")
                .endsWith(System.lineSeparator());
    }

    private static String line(LoggerContext logs, LoggingEvent event) {
        return new String(LogLine.encoder(logs).encode(event), StandardCharsets.UTF_8);
    }

    @Test
    void anExplicitLogbackConfigurationTakesPrecedence() {
        System.setProperty("logback.configurationFile", "mine.xml");
        try {
            assertThat(new LogConfigurator().configure(new LoggerContext()))
                    .isEqualTo(ExecutionStatus.INVOKE_NEXT_IF_ANY);
        } finally {
            System.clearProperty("logback.configurationFile");
        }
    }
}
