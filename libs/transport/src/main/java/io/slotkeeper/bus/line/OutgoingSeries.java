package io.slotkeeper.bus.line;

import io.slotkeeper.bus.line.LineFrame.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Chooses for each connection whether a {@link Series} sends the delta or the full message. Runs on the context of the
 * {@link Switchboard}.
 *
 * <p>A connection preserves order and does not lose a frame that it has accepted. So once a full message is written,
 * the receiver is certain to read it before any later delta.
 */
final class OutgoingSeries {
    private final String address;
    private final String sign;
    private final long number;
    private final Optional<String> successor;
    /** The connections that accepted the previous message and whose remote process can read deltas. */
    private List<Line> informed = List.of();

    /**
     * Creates the sending side of a series.
     *
     * @param number the series ID, which is unique within this process and not 0
     */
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
