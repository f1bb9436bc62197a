package io.slotkeeper.agent.node;

/**
 * How much of a reply is kept. The rest is dropped as it arrives.
 *
 * @param arrayBytes an array gets no more elements once they have this size
 * @param stringBytes the length at which each string is cut
 */
record ReplyLimit(long arrayBytes, long stringBytes) {
    static final ReplyLimit NONE = new ReplyLimit(Long.MAX_VALUE, Long.MAX_VALUE);
}
