package io.slotkeeper.testkit.net;

import java.util.List;

/**
 * The main class of a JVM that creates a network, prints the namespace of its host, and then waits to be terminated.
 */
final class NetworkOwner {
    private NetworkOwner() {}

    @SuppressWarnings("SystemOut")
    public static void main(String[] arguments) throws InterruptedException {
        try (TestNetwork network = TestNetwork.create(List.of("owned"))) {
            System.out.println(network.host("owned").namespace().orElseThrow());
            Thread.currentThread().join();
        }
    }
}
