package io.slotkeeper.client.vertx;

import io.slotkeeper.client.SlotMap;
import io.slotkeeper.core.slot.KeySlot;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import io.vertx.redis.client.impl.RequestImpl;
import io.vertx.redis.client.impl.types.MultiType;
import io.vertx.redis.client.impl.types.NumberType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A command that needs several slots or shards. The commands that are split are those that Vert.x's own cluster client
 * splits.
 *
 * @param parts the request for each slot; a request without keys is meant for the shard that owns the slot
 * @param merge combines the replies, which are in the order of the parts
 */
record SplitRequest(Map<Integer, Request> parts, Function<List<Response>, Response> merge) {
    /** Returns the parts of a request, or empty if the request is not split. */
    static Optional<SplitRequest> of(Request request, SlotMap map) {
        return switch (request.command().toString()) {
            case "mget" ->
                bySlot(request, 1).map(parts -> new SplitRequest(parts, inKeyOrder(request, parts.keySet())));
            case "mset" -> bySlot(request, 2).map(parts -> new SplitRequest(parts, SplitRequest::first));
            case "del" -> bySlot(request, 1).map(parts -> new SplitRequest(parts, SplitRequest::sum));
            case "keys" -> Optional.of(new SplitRequest(byShard(request, map), SplitRequest::concatenate));
            case "dbsize" -> Optional.of(new SplitRequest(byShard(request, map), SplitRequest::sum));
            case "flushdb" -> Optional.of(new SplitRequest(byShard(request, map), SplitRequest::first));
            default -> Optional.empty();
        };
    }

    /** Groups the arguments by slot. Returns empty for a single slot, and for a malformed request. */
    private static Optional<Map<Integer, Request>> bySlot(Request request, int argumentsPerKey) {
        List<byte[]> arguments = ((RequestImpl) request).getArgs();
        if (arguments.size() <= argumentsPerKey || arguments.size() % argumentsPerKey != 0) {
            return Optional.empty();
        }
        Map<Integer, Request> parts = new LinkedHashMap<>();
        for (int i = 0; i < arguments.size(); i += argumentsPerKey) {
            Request part = parts.computeIfAbsent(KeySlot.of(arguments.get(i)), slot -> Request.cmd(request.command()));
            arguments.subList(i, i + argumentsPerKey).forEach(part::arg);
        }
        return parts.size() > 1 ? Optional.of(parts) : Optional.empty();
    }

    private static Map<Integer, Request> byShard(Request request, SlotMap map) {
        Map<Integer, Request> parts = new LinkedHashMap<>();
        map.shards().forEach(shard -> shard.slots().stream().findFirst().ifPresent(slot -> parts.put(slot, request)));
        return parts;
    }

    private static Function<List<Response>, Response> inKeyOrder(Request request, Collection<Integer> slots) {
        List<Integer> slotOfEachKey =
                ((RequestImpl) request).getArgs().stream().map(KeySlot::of).toList();
        return replies -> {
            Iterator<Response> reply = replies.iterator();
            Map<Integer, Iterator<Response>> values = new LinkedHashMap<>();
            slots.forEach(slot -> values.put(slot, reply.next().iterator()));
            List<Response> ordered = new ArrayList<>();
            slotOfEachKey.forEach(slot -> ordered.add(values.get(slot).next()));
            return array(ordered);
        };
    }

    private static Response first(List<Response> replies) {
        return replies.get(0);
    }

    private static Response sum(List<Response> replies) {
        return NumberType.create(replies.stream().mapToLong(Response::toLong).sum());
    }

    private static Response concatenate(List<Response> replies) {
        return array(replies.stream().flatMap(Response::stream).toList());
    }

    /** Returns an array reply. Elements may be null. */
    static Response array(List<Response> elements) {
        MultiType array = MultiType.create(elements.size(), false);
        elements.forEach(array::add);
        return array;
    }
}
