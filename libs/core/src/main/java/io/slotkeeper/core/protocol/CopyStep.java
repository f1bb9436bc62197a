package io.slotkeeper.core.protocol;

/** What an order to copy slots asks for. The names are part of the agent protocol. */
public enum CopyStep {
    /** Begin from nothing, whatever was copied before. */
    BEGIN,
    /** Go on with the copy that was begun. Refused when the agent knows of none: it may have been started anew. */
    GO_ON,
    /** Have clients' writes wait and copy the rest. When that fails, or takes too long, writes go on. */
    FINISH,
    /** Give the copy up, let writes go on if they wait for it, and close the slots if they are open. Done when there is none. */
    STOP
}
