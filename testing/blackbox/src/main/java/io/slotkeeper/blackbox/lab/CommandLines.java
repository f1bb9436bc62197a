package io.slotkeeper.blackbox.lab;

import io.slotkeeper.blackbox.plan.Layout;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** How the docs tell an operator to start each process. */
record CommandLines(Product product, Layout layout, Security security, List<Host> coordinators) {
    List<String> server(Host host) {
        List<String> command = new ArrayList<>(List.of(product.server()));
        add(command, "--dir %s --protected-mode no --appendonly yes %s".formatted(host.data(), Product.BOOT_GUARD));
        add(command, security.serverArguments());
        if (layout.cluster()) {
            add(command, Product.CLUSTER_MODE);
        }
        return command;
    }

    List<String> agent(Host host, String zone) {
        List<String> command = new ArrayList<>();
        if (layout.ownPids()) {
            add(command, "unshare --pid --fork --mount-proc --kill-child --propagation slave");
        }
        add(command, "setpriv --regid %d --clear-groups".formatted(Installation.AGENT_GID));
        command.add(product.launcher().toString());
        add(
                command,
                "agent --name %s --host %s --zone %s --seeds %s".formatted(host.name(), host.address(), zone, seeds()));
        add(command, "--redis 127.0.0.1:6379 --announce %s:6379".formatted(host.address()));
        add(command, security.agentFlags());
        return command;
    }

    List<String> coordinator(Host host) {
        String peers = coordinators.stream()
                .map(it -> it.name() + "=" + it.address() + ":6701")
                .collect(Collectors.joining(","));
        List<String> command = new ArrayList<>(List.of(product.launcher().toString()));
        add(command, "coordinator --id %s --host %s --data-dir %s".formatted(host.name(), host.address(), host.data()));
        add(command, "--seeds %s --peers %s --shards %d --replicas 2".formatted(seeds(), peers, layout.shards()));
        add(command, "--write-safety %s".formatted(product.confirming() ? "confirmed" : "lease"));
        add(command, security.coordinatorFlags());
        if (host.diskReplaced()) {
            command.add("--replace-when-empty");
        }
        return command;
    }

    private String seeds() {
        return coordinators.stream().map(it -> it.address() + ":5701").collect(Collectors.joining(","));
    }

    private static void add(List<String> command, String words) {
        command.addAll(List.of(words.split(" ", -1)));
    }
}
