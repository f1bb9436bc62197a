package io.slotkeeper.blackbox.plan;

/** The kinds of process in an installation. */
public enum Part {
    SERVER,
    AGENT,
    COORDINATOR
}
