package io.slotkeeper.cli.server;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.slotkeeper.agent.Agent;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.slf4j.Marker;

/** Names the agent in each line that it logs. Agents share threads, so the field is set just before each line. */
final class AgentLogField extends TurboFilter {
    private AgentLogField() {}

    static void install() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logback) {
            logback.addTurboFilter(new AgentLogField());
        }
    }

    @Override
    public FilterReply decide(
            Marker marker, Logger logger, Level level, String format, Object[] arguments, Throwable failure) {
        if (level.isGreaterOrEqual(logger.getEffectiveLevel())) {
            MDC.put("node", Agent.current().orElse(""));
        }
        return FilterReply.NEUTRAL;
    }
}
