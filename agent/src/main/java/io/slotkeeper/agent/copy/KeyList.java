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
 * Names the keys of some slots, a few slots at a time. A node lists a slot in one go, however many keys it has; what is not needed
 * yet stays in the connection, so that the agent never holds much more than that. All on the agent's event loop.
 */
final class KeyList {
    /** Enough to go on with, and no long answer. */
    private static final int KEYS_AT_ONCE = 250;

    /** Where names are long, fewer are enough. */
    private static final int BYTES_AT_ONCE = 512 * 1024;

    private static final int SLOTS_AT_ONCE = 64;
    private static final String ALL_KEYS = "1000000000";
    private static final String BROKEN = "the connection that lists keys broke";

    private final NetSocket node;
    private final Runnable listed;
    private final Consumer<String> failed;
    private final Deque<Integer> slots = new ArrayDeque<>();
    private final BitSet asked = new BitSet(KeySlot.SLOTS);
    private final Deque<byte[]> names = new ArrayDeque<>();
    private long nameBytes;
    private int slotsAtOnce = 1;
    /** Answers whose beginning is still to come. */
    private int answersLeft;
    /** Names that are still to come of answers that have begun. */
    private long namesLeft;

    private long found;
    private final ReplyWords answers = new ReplyWords(this::begun, this::named);

    /**
     * @param node a connection of its own, logged in
     * @param listed called when there are more names
     * @param failed hears why there will be no more
     */
    KeyList(NetSocket node, SlotSet slots, Runnable listed, Consumer<String> failed) {
        this.node = node;
        this.listed = listed;
        this.failed = failed;
        slots.stream().forEach(this.slots::add);
        node.handler(this::received);
        node.closeHandler(end -> failed.accept(BROKEN));
    }

    /** Whether the keys of a slot have been asked for: later ones are in no list. */
    boolean wasAsked(int slot) {
        return asked.get(slot);
    }

    /** No name waits, and none will come. */
    boolean isOver() {
        return names.isEmpty() && slots.isEmpty() && !isListing();
    }

    /** No name waits at this moment. */
    boolean isEmpty() {
        return names.isEmpty();
    }

    /** The next name; only while there is one. */
    byte[] next() {
        byte[] name = names.remove();
        nameBytes -= name.length;
        return name;
    }

    private boolean isListing() {
        return answersLeft > 0 || namesLeft > 0;
    }

    /** Has more names come when few are left. */
    void goOn() {
        if (names.size() >= KEYS_AT_ONCE / 2 || nameBytes >= BYTES_AT_ONCE / 2) {
            return;
        }
        // The last piece of an answer may have paused the connection too.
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

    /** An answer begins. */
    private void begun(RespParser line) {
        switch (line.kind()) {
            case '*' -> {
                answersLeft--;
                namesLeft += line.number();
                found += line.number();
            }
            case '+' -> {
                // It was asked only to keep the connection open.
            }
            default -> failed.accept(SourceProblem.of("list its keys", line.text()));
        }
    }
}
