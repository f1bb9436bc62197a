package io.slotkeeper.agent.copy;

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
final class KeyList {
    /** The number of names to buffer: enough to keep the copy busy, and small enough to keep replies short. */
    private static final int KEYS_AT_ONCE = 250;

    /** Limits the buffer by size as well, because names may be long. */
    private static final int BYTES_AT_ONCE = 512 * 1024;

    private static final int SLOTS_AT_ONCE = 64;
    private static final String ALL_KEYS = "1000000000";
    private static final String BROKEN = "the connection that lists the source's keys was closed";

    private final NetSocket node;
    private final Runnable listed;
    private final Consumer<String> failed;
    private final Deque<Integer> slots = new ArrayDeque<>();
    private final BitSet asked = new BitSet(KeySlot.SLOTS);
    private final Deque<byte[]> names = new ArrayDeque<>();
    private long nameBytes;
    private int slotsAtOnce = 1;
    /** The number of replies that have not started to arrive. */
    private int answersLeft;
    /** The number of names that are outstanding in replies that have started to arrive. */
    private long namesLeft;

    private long found;
    private final ReplyWords answers = new ReplyWords(this::begun, this::named);

    /**
     * @param node a dedicated connection that is logged in
     * @param listed called when more names are available
     * @param failed receives the reason when the listing fails
     */
    KeyList(NetSocket node, SlotSet slots, Runnable listed, Consumer<String> failed) {
        this.node = node;
        this.listed = listed;
        this.failed = failed;
        slots.stream().forEach(this.slots::add);
        node.handler(this::received);
        node.closeHandler(end -> failed.accept(BROKEN));
    }

    /** Returns whether the keys of a slot have been requested. Keys that are created after that are not listed. */
    boolean wasAsked(int slot) {
        return asked.get(slot);
    }

    /** Returns whether all names have been listed and consumed. */
    boolean isOver() {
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
        return answersLeft > 0 || namesLeft > 0;
    }

    /** Fetches more names if the buffer is less than half full. */
    void goOn() {
        if (names.size() >= KEYS_AT_ONCE / 2 || nameBytes >= BYTES_AT_ONCE / 2) {
            return;
        }
        // Always resume: the last chunk of a reply may also have paused the connection.
        node.resume();
        if (!isListing() && !slots.isEmpty()) {
            ask();
        }
    }

    private void ask() {
        RespWriter out = new RespWriter();
        found = 0;
        while (answersLeft < slotsAtOnce && !slots.isEmpty()) {
            int slot = slots.remove();
            asked.set(slot);
            answersLeft++;
            out.command("CLUSTER", "GETKEYSINSLOT", Integer.toString(slot), ALL_KEYS);
        }
        node.write(Dialogue.bufferOf(out)).onFailure(closed -> failed.accept(BROKEN));
    }

    private void received(Buffer chunk) {
        answers.read(chunk);
        if (names.size() >= KEYS_AT_ONCE || nameBytes >= BYTES_AT_ONCE) {
            node.pause();
        }
        if (!isListing()) {
            slotsAtOnce = (int) Math.max(1, Math.min(SLOTS_AT_ONCE, KEYS_AT_ONCE * (long) slotsAtOnce / (found + 1)));
        }
        listed.run();
    }

    private void named(byte[] name) {
        names.add(name);
        nameBytes += name.length;
        namesLeft--;
    }

    /** Handles the first line of a reply. */
    private void begun(RespParser line) {
        switch (line.kind()) {
            case '*' -> {
                answersLeft--;
                namesLeft += line.number();
                found += line.number();
            }
            case '+' -> {
                // This is the reply to a keepalive PING.
            }
            default -> failed.accept(SourceProblem.of("list its keys", line.text()));
        }
    }
}
