package io.slotkeeper.transfer.rdb;

import java.util.ArrayList;
import java.util.List;

/** Collects bytes of unknown total length in small chunks, so that joining them needs no more than twice their size. */
final class ByteChunks {
    private static final int CHUNK = 1 << 16;

    private final List<byte[]> full = new ArrayList<>();
    private byte[] last = new byte[CHUNK];
    private int used;

    long size() {
        return (long) full.size() * CHUNK + used;
    }

    void add(int value) {
        makeRoom();
        last[used++] = (byte) value;
    }

    void add(byte[] bytes, int from, int to) {
        int at = from;
        while (at < to) {
            makeRoom();
            int count = Math.min(to - at, CHUNK - used);
            System.arraycopy(bytes, at, last, used, count);
            used += count;
            at += count;
        }
    }

    private void makeRoom() {
        if (used == CHUNK) {
            full.add(last);
            last = new byte[CHUNK];
            used = 0;
        }
    }

    /** Returns all bytes, followed by {@code room} zeros, and releases all chunks but one. */
    byte[] drain(int room) {
        byte[] all = new byte[Math.toIntExact(size() + room)];
        int at = 0;
        for (int i = 0; i < full.size(); i++) {
            System.arraycopy(full.get(i), 0, all, at, CHUNK);
            at += CHUNK;
        }
        System.arraycopy(last, 0, all, at, used);
        full.clear();
        used = 0;
        return all;
    }
}
