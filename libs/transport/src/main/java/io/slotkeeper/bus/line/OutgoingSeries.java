package io.slotkeeper.bus.line;

import io.slotkeeper.bus.line.LineFrame.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Chooses the form of a {@link Series}' message for each line. A line keeps the order and loses nothing that it has taken, so to have written a
 * whole message is to know that the other end reads it before any brief one. All on the context of the {@link Switchboard}.
 */
final class OutgoingSeries {
    private final String address;
    private final String sign;
    private final long number;
    private final Optional<String> successor;
    /** The lines that took the previous message and can read a brief one. */
    private List<Line> informed = List.of();

    /** @param number tells it from other series of this process; not 0 */
    OutgoingSeries(String address, long number, Optional<String> successor) {
        this.address = address;
        this.sign = IncomingSeries.sign(address);
        this.number = number;
        this.successor = successor;
    }

    void write(Collection<Line> lines, Optional<byte[]> brief, Supplier<byte[]> whole) {
        List<Line> known = new ArrayList<>();
        List<Line> others = new ArrayList<>();
        for (Line line : lines) {
            if (successor.filter(line.served()::contains).isEmpty()) {
                (brief.isPresent() && informed.contains(line) ? known : others).add(line);
            }
        }
        informed = new ArrayList<>();
        write(known, brief::orElseThrow);
        write(others, whole);
    }

    private void write(List<Line> lines, Supplier<byte[]> body) {
        if (lines.isEmpty()) {
            return;
        }
        byte[] frame = new LineFrame(Kind.MESSAGE, number, address, body.get()).encode();
        for (Line line : lines) {
            if (line.writeOrDrop(frame) && line.served().contains(sign)) {
                informed.add(line);
            }
        }
    }
}
