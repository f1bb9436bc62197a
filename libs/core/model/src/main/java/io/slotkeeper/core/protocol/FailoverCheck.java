package io.slotkeeper.core.protocol;

/** What an agent checks in advance, because a failover or a repair depends on it. The names are sent in heartbeats. */
public enum FailoverCheck {
    /** The agent can run the commands that change a node's role. The finding lists those that it cannot. */
    ROLE_COMMANDS,
    /** The same for the other commands of switchovers and repairs. */
    REPAIR_COMMANDS,
    /** The agent can kill a hung server. The finding is empty. */
    KILL,
    /** The last run of the role hook has succeeded. The finding says how it ended. */
    ROLE_HOOK
}
