package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.node.Pipeline;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.RespParser;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * Streams the key names of a set of slots, a few slots at a time. {@code CLUSTER GETKEYSINSLOT} returns a whole slot in
 * one reply, however many keys the slot has. The connection is therefore paused while enough names are buffered, which
 * bounds the agent's memory use. Runs on the agent's event loop.
 */
final class KeyNameStream {
    /** The number of names to buffer: enough to keep the copy busy, and small enough to keep replies short. */
    private static final int BUFFER_KEYS = 250;

    /** Limits the buffer by size as well, because names may be long. */
    private static final int BUFFER_BYTES = 512 * 1024;

    private static final int MAX_SLOTS_PER_PIPELINE = 64;
    private static final String ALL_KEYS = "1000000000";
    private static final String CONNECTION_CLOSED = "the connection that lists the source's keys was closed";

    private final NetSocket node;
    private final Runnable namesListener;
    private final Consumer<String> failureListener;
    private final Deque<Integer> slots = new ArrayDeque<>();
    private final BitSet requestedSlots = new BitSet(KeySlot.SLOTS);
    private final Deque<byte[]> names = new ArrayDeque<>();
    private long nameBytes;
    private int slotsPerPipeline = 1;
    /** The number of replies that have not started to arrive. */
    private int repliesLeft;
    /** The number of names that are outstanding in replies that have started to arrive. */
    private long namesLeft;

    private long found;
    private final FlatReplyReader replies = new FlatReplyReader(this::onReplyHeader, this::onName);

    /**
     * @param node a dedicated connection that is logged in
     * @param namesListener called when more names are available
     * @param failureListener receives the reason when the listing fails
     */
    KeyNameStream(NetSocket node, SlotSet slots, Runnable namesListener, Consumer<String> failureListener) {
        this.node = node;
        this.namesListener = namesListener;
        this.failureListener = failureListener;
        slots.stream().forEach(this.slots::add);
        node.handler(this::onChunk);
        node.closeHandler(end -> failureListener.accept(CONNECTION_CLOSED));
    }

    /** Returns whether the keys of a slot have been requested. Keys that are created after that are not listed. */
    boolean wasRequested(int slot) {
        return requestedSlots.get(slot);
    }

    /** Returns whether all names have been listed and consumed. */
    boolean isExhausted() {
        return names.isEmpty() && slots.isEmpty() && !isListing();
    }

    /** Returns whether the buffer is empty at the moment. */
    boolean isEmpty() {
        return names.isEmpty();
    }

    /** Removes and returns the next name. The buffer must not be empty. */
    byte[] next() {
        byte[] name = names.remove();
        nameBytes -= name.length;
        return name;
    }

    private boolean isListing() {
        return repliesLeft > 0 || namesLeft > 0;
    }

    /** Fetches more names if the buffer is less than half full. */
    void refill() {
        if (names.size() >= BUFFER_KEYS / 2 || nameBytes >= BUFFER_BYTES / 2) {
            return;
        }
        // Always resume: the last chunk of a reply may also have paused the connection.
        node.resume();
        if (!isListing() && !slots.isEmpty()) {
            requestNextSlots();
        }
    }

    private void requestNextSlots() {
        RespWriter out = new RespWriter();
        found = 0;
        while (repliesLeft < slotsPerPipeline && !slots.isEmpty()) {
            int slot = slots.remove();
            requestedSlots.set(slot);
            repliesLeft++;
            out.command("CLUSTER", "GETKEYSINSLOT", Integer.toString(slot), ALL_KEYS);
        }
        Pipeline.write(node, out).onFailure(closed -> failureListener.accept(CONNECTION_CLOSED));
    }

    private void onChunk(Buffer chunk) {
        replies.read(chunk);
        if (names.size() >= BUFFER_KEYS || nameBytes >= BUFFER_BYTES) {
            node.pause();
        }
        if (!isListing()) {
            slotsPerPipeline =
                    Math.clamp(BUFFER_KEYS * (long) slotsPerPipeline / (found + 1), 1, MAX_SLOTS_PER_PIPELINE);
        }
        namesListener.run();
    }

    private void onName(byte[] name) {
        names.add(name);
        nameBytes += name.length;
        namesLeft--;
    }

    /** Handles the first line of a reply. */
    private void onReplyHeader(RespParser line) {
        switch (line.kind()) {
            case '*' -> {
                repliesLeft--;
                namesLeft += line.number();
                found += line.number();
            }
            case '+' -> {
                // This is the reply to a keepalive PING.
            }
            default -> failureListener.accept(MigrationErrors.ofSource("list its keys", line.text()));
        }
    }
}
