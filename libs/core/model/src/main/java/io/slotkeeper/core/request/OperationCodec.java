package io.slotkeeper.core.request;

import io.slotkeeper.core.codec.BinaryInput;
import io.slotkeeper.core.codec.BinaryOutput;
import io.slotkeeper.core.codec.FieldCodec;
import io.slotkeeper.core.operation.MoveObstacle;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.protocol.ScanStats;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Encodes operation requests and their results for forwarding between coordinators of the same release. Stateless. */
public final class OperationCodec {
    private static final int START = 1;
    private static final int CONTROL = 2;
    private static final int ACCEPTED = 1;
    private static final int PLANNED = 2;
    private static final int REFUSED = 3;
    /** The name of the target's free memory among the stats of a migration. */
    private static final String MEMORY_LEFT = "memoryLeft";

    /**
     * The name prefix of an obstacle among the stats of the first migration, where earlier releases ignore it. The
     * value is the obstacle's index.
     */
    private static final String OBSTACLE = "obstacle\n";

    private OperationCodec() {}

    public static byte[] encode(OperationRequest request) {
        BinaryOutput out = new BinaryOutput().putByte(request instanceof OperationRequest.Start ? START : CONTROL);
        FieldCodec.write(out, (Record) request);
        return out.toByteArray();
    }

    /**
     * Decodes a request that {@link #encode(OperationRequest)} wrote.
     *
     * @throws io.slotkeeper.core.codec.MalformedEncodingException if the bytes are not a valid request
     */
    public static OperationRequest decodeRequest(byte[] bytes) {
        return new BinaryInput(bytes)
                .getWhole(in -> in.getByte() == START
                        ? FieldCodec.read(in, OperationRequest.Start.class)
                        : FieldCodec.read(in, OperationRequest.Control.class));
    }

    /** Writes an unknown size as empty stats. The stats of a known size are never empty. */
    private static void writeSizes(BinaryOutput out, OperationResult.Planned planned) {
        List<Map<String, Long>> sizes = new ArrayList<>();
        for (int i = 0; i < planned.weights().size(); i++) {
            Map<String, Long> stats =
                    new TreeMap<>(planned.weights().get(i).map(ScanStats::toMap).orElse(Map.of()));
            if (!stats.isEmpty()) {
                planned.memoryLeft().get(i).ifPresent(left -> stats.put(MEMORY_LEFT, left));
            }
            sizes.add(stats);
        }
        for (int i = 0; i < planned.obstacles().size(); i++) {
            MoveObstacle obstacle = planned.obstacles().get(i);
            String name = OBSTACLE + String.join("\n", obstacle.code(), obstacle.shard(), obstacle.text());
            sizes.get(0).put(name, (long) i);
        }
        out.putList(sizes, BinaryOutput::putNumbers);
    }

    private static OperationResult.Planned planned(BinaryInput in) {
        OperationPlan plan = FieldCodec.read(in, OperationPlan.class);
        List<Map<String, Long>> sizes = in.getList(BinaryInput::getNumbers);
        return new OperationResult.Planned(
                plan,
                sizes.stream()
                        .map(stats -> stats.keySet().stream().allMatch(name -> name.startsWith(OBSTACLE))
                                ? Optional.<ScanStats>empty()
                                : Optional.of(ScanStats.of(stats)))
                        .toList(),
                sizes.stream()
                        .map(stats -> stats.containsKey(MEMORY_LEFT)
                                ? OptionalLong.of(stats.get(MEMORY_LEFT))
                                : OptionalLong.empty())
                        .toList(),
                obstacles(sizes),
                in.hasMore() ? Optional.of(FieldCodec.read(in, MemoryReport.class)) : Optional.empty());
    }

    private static List<MoveObstacle> obstacles(List<Map<String, Long>> sizes) {
        return sizes.stream()
                .flatMap(stats -> stats.entrySet().stream())
                .filter(stat -> stat.getKey().startsWith(OBSTACLE))
                .sorted(Map.Entry.comparingByValue())
                .map(stat -> stat.getKey().substring(OBSTACLE.length()).split("\n", 3))
                .map(parts -> new MoveObstacle(parts[0], parts[1], parts[2]))
                .toList();
    }

    public static byte[] encode(OperationResult result) {
        BinaryOutput out = new BinaryOutput();
        if (result instanceof OperationResult.Accepted accepted) {
            out.putByte(ACCEPTED);
            FieldCodec.write(out, accepted);
        } else if (result instanceof OperationResult.Planned planned) {
            out.putByte(PLANNED);
            FieldCodec.write(out, planned.plan());
            writeSizes(out, planned);
            planned.memory().ifPresent(memory -> FieldCodec.write(out, memory));
        } else if (result instanceof Result.Refused refused) {
            out.putByte(REFUSED);
            FieldCodec.write(out, refused);
        }
        return out.toByteArray();
    }

    /**
     * Decodes a result that {@link #encode(OperationResult)} wrote.
     *
     * @throws io.slotkeeper.core.codec.MalformedEncodingException if the bytes are not a valid result
     */
    public static OperationResult decodeResult(byte[] bytes) {
        return new BinaryInput(bytes).getWhole(in -> switch (in.getByte()) {
            case ACCEPTED -> FieldCodec.read(in, OperationResult.Accepted.class);
            case PLANNED -> planned(in);
            default -> FieldCodec.read(in, Result.Refused.class);
        });
    }
}
