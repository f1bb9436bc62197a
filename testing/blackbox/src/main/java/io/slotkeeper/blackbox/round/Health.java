package io.slotkeeper.blackbox.round;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.blackbox.client.Resp;
import io.slotkeeper.blackbox.client.Rest;
import io.slotkeeper.blackbox.client.SlotMap;
import io.slotkeeper.blackbox.lab.Host;
import io.slotkeeper.blackbox.lab.Installation;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells whether an installation is as good as new, so that the next round starts from a known state. */
record Health(Installation installation) {
    /** The first thing that is wrong, if any. */
    Optional<String> problem() {
        return processProblem().or(this::readinessProblem).or(this::replicationProblem);
    }

    /** Whether all coordinators have a leader that hears from all agents. Until then, a shard has reason to wait. */
    Optional<String> processProblem() {
        for (Host coordinator : installation.coordinators()) {
            JsonNode status = Rest.get(coordinator, "/v1/status").json();
            if (!status.hasNonNull("leader")) {
                return Optional.of(coordinator.name() + " knows no leader");
            }
            Set<String> agents = status.path("nodes")
                    .valueStream()
                    .filter(node -> node.path("agentAlive").asBoolean())
                    .map(node -> node.path("agent").asText())
                    .collect(Collectors.toSet());
            if (agents.size() < installation.servers().size()) {
                return Optional.of(coordinator.name() + " sees only the agents " + agents);
            }
        }
        return Optional.empty();
    }

    private Optional<String> readinessProblem() {
        for (Host coordinator : installation.coordinators()) {
            Rest.Reply reply = Rest.get(coordinator, "/health/ready");
            if (!reply.ok()) {
                return Optional.of(coordinator.name() + " is not ready: " + reply.text());
            }
        }
        return Optional.empty();
    }

    private Optional<String> replicationProblem() {
        SlotMap map = SlotMap.parse(Rest.getFromAny(installation.coordinators(), "/v1/slots?current=true"));
        if (map.shards().size() != installation.layout().shards()) {
            return Optional.of("the current map has " + map.shards().size() + " shards");
        }
        return map.shards().stream()
                .flatMap(shard -> shardProblem(shard).stream())
                .findFirst();
    }

    private Optional<String> shardProblem(SlotMap.Shard shard) {
        if (shard.replicas().size() != 2 || (installation.product().confirming() && shard.acks() != 2)) {
            return Optional.of("%s has %d replicas and acks %d"
                    .formatted(shard.id(), shard.replicas().size(), shard.acks()));
        }
        try (Resp primary = new Resp(shard.primary().address(), Resp.SERVER_PORT, 1_000, installation.login())) {
            long online = ((String) primary.call("INFO", "replication"))
                    .lines()
                    .filter(line -> line.contains("state=online"))
                    .count();
            return online == 2
                    ? Optional.empty()
                    : Optional.of("the primary of %s has %d replicas online".formatted(shard.id(), online));
        } catch (IOException e) {
            return Optional.of("the primary of " + shard.id() + " does not answer: " + e.getMessage());
        }
    }
}
