package io.slotkeeper.procedures.sentinel;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.procedures.redis.NodeAddress;
import io.slotkeeper.transfer.node.NodeAccess;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds and checks the Sentinels of a group without changing them. Methods throw {@link CommandFailure}. */
record SentinelSurvey(GroupStatus group, NodeAccess access) {
    /** Returns the Sentinels that monitor the group: the given ones, those that the agents hear, and their peers. */
    List<Watcher> findWatchers(List<NodeAddress> given) {
        Deque<NodeAddress> pending = new ArrayDeque<>(given);
        pending.addAll(group.sentinels());
        Set<NodeAddress> visited = new HashSet<>();
        Set<String> runIds = new HashSet<>();
        List<Watcher> watchers = new ArrayList<>();
        while (!pending.isEmpty()) {
            Sentinel sentinel = new Sentinel(pending.remove(), access);
            if (visited.add(sentinel.address()) && runIds.add(runId(sentinel, given))) {
                sentinel.requireAdministrator();
                viewOf(sentinel).ifPresent(view -> {
                    watchers.add(new Watcher(sentinel, view));
                    pending.addAll(sentinel.peers(group.name()));
                });
            }
        }
        return watchers;
    }

    /** Returns the given Sentinels without duplicates, after checking that each can monitor the group. */
    List<Sentinel> check(List<NodeAddress> given) {
        Set<String> runIds = new HashSet<>();
        List<Sentinel> sentinels = new ArrayList<>();
        for (NodeAddress address : given) {
            Sentinel sentinel = new Sentinel(address, access);
            if (runIds.add(runId(sentinel, given))) {
                sentinel.requireAdministrator();
                viewOf(sentinel).ifPresent(view -> requireAgreement(new Watcher(sentinel, view)));
                sentinels.add(sentinel);
            }
        }
        return sentinels;
    }

    /** Checks that a Sentinel names the same primary as the coordinators, and is not about to replace it. */
    void requireAgreement(Watcher watcher) {
        SentinelEntry view = watcher.view();
        if (view.isFailingOver() || view.flags().contains("_down")) {
            throw CommandFailure.failed(watcher.sentinel() + " is failing over group " + group.name()
                    + ", or cannot reach its" + " primary " + view.address() + " (" + view.flags()
                    + "). Try again when the group is healthy.");
        }
        if (!Addresses.areSame(view.address(), group.primary())) {
            throw CommandFailure.failed(watcher.sentinel() + " names " + view.address() + " as the primary of group "
                    + group.name() + ", but the agents report " + group.primary() + ". Try again when they agree.");
        }
    }

    private String runId(Sentinel sentinel, List<NodeAddress> given) {
        try {
            return sentinel.runId();
        } catch (Sentinel.UnreachableException e) {
            String remedy = given.contains(sentinel.address())
                    ? " Check the address, and add --redis-tls if it uses TLS."
                    : " It belongs to group " + group.name() + ", and would undo failovers when it returns. Start it."
                            + " If it is gone for good, run SENTINEL RESET " + group.name()
                            + " on each other Sentinel, 30 s apart.";
            throw new CommandFailure(ExitCode.FAILED, e.getMessage() + remedy, e);
        }
    }

    /** Returns the Sentinel's view of the group. The name and the servers must either both match or both differ. */
    private Optional<SentinelEntry> viewOf(Sentinel sentinel) {
        Optional<SentinelEntry> found = Optional.empty();
        for (SentinelEntry view : sentinel.groups()) {
            boolean sameName = view.name().equals(group.name());
            boolean sameServers = group.hasServer(view.address());
            if (sameServers && !sameName) {
                throw CommandFailure.failed(sentinel + " monitors these servers as '" + view.name()
                        + "', but their agents name the"
                        + " group '" + group.name() + "'. Clients look the group up by that name, so the names must"
                        + " match. Stop the agents, run `slotkeeper release --group " + group.name()
                        + "`, and start them with --group " + view.name() + ".");
            }
            if (sameName && !sameServers) {
                throw CommandFailure.failed(sentinel + " monitors '" + view.name() + "' at " + view.address()
                        + ", but group "
                        + group.name() + " has no such server; its primary is " + group.primary() + ". Check that"
                        + " this is the right Sentinel, and that the agents use the addresses that it knows.");
            }
            if (sameName) {
                found = Optional.of(view);
            }
        }
        return found;
    }

    /** A Sentinel that monitors a group, and its view of that group when it was found. */
    record Watcher(Sentinel sentinel, SentinelEntry view) {}
}
