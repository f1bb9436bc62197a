package io.slotkeeper.testkit.net;

import io.slotkeeper.testkit.RedisServerOptions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A host in a {@link TestNetwork}: a network namespace with one address and its own loopback interface. It shares
 * files, process IDs and signals with the real machine.
 *
 * @param name unique within the network
 * @param address an IPv4 address
 * @param namespace the name in {@code ip netns}; empty for the host that represents the JVM's own network
 * @param device the name of the host's interface to the switch
 */
public record Host(String name, String address, Optional<String> namespace, String device)
        implements RedisServerOptions.Machine {
    /** Returns the prefix that runs a command on this host. The command keeps the PID of the started process. */
    @Override
    public List<String> enter() {
        return namespace
                .map(name -> List.of("nsenter", "--net=/run/netns/" + name))
                .orElse(List.of());
    }

    /** Returns an {@code ip} or {@code tc} command line for the host's namespace. */
    List<String> tool(String tool, String... words) {
        Stream<String> in = namespace.stream().flatMap(name -> Stream.of("-n", name));
        return Stream.of(Stream.of(tool), in, Stream.of(words))
                .flatMap(each -> each)
                .toList();
    }
}
