package io.slotkeeper.bus.line;

import io.slotkeeper.bus.line.LineFrame.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

/**
 * Chooses the form of a {@link Series}' message for each line. A line keeps the order and loses nothing that it has taken, so to have written a
 * whole message is to know that the other end reads it before any brief one. All on the context of the {@link Switchboard}.
 */
final class OutgoingSeries {
    private final String address;
    private final String sign;
    private final long number;
    /** Those that can read a brief message. */
    private List<Line> informed = List.of();

    /** @param number tells it from other series of this process; not 0 */
    OutgoingSeries(String address, long number) {
        this.address = address;
        this.sign = IncomingSeries.sign(address);
        this.number = number;
    }

    void send(Collection<Line> lines, byte[] whole) {
        informed = inform(lines, whole);
    }

    void repeat(Collection<Line> lines, byte[] brief, Supplier<byte[]> whole) {
        byte[] frame = frame(brief);
        List<Line> known = new ArrayList<>();
        List<Line> others = new ArrayList<>();
        lines.forEach(line -> (informed.contains(line) ? known : others).add(line));
        known.forEach(line -> line.writeOrDrop(frame));
        if (!others.isEmpty()) {
            known.addAll(inform(others, whole.get()));
        }
        informed = known;
    }

    private List<Line> inform(Collection<Line> lines, byte[] whole) {
        byte[] frame = frame(whole);
        List<Line> reached = new ArrayList<>();
        for (Line line : lines) {
            if (line.writeOrDrop(frame) && line.served().contains(sign)) {
                reached.add(line);
            }
        }
        return reached;
    }

    private byte[] frame(byte[] body) {
        return new LineFrame(Kind.MESSAGE, number, address, body).encode();
    }
}
