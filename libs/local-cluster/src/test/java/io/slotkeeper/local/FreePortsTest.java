package io.slotkeeper.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FreePortsTest {
    @Test
    void parallelUsersNeverGetThePortOrBusPortOfAnother() {
        List<Integer> ports = IntStream.range(0, 400)
                .parallel()
                .mapToObj(i -> FreePorts.reserve())
                .toList();
        try {
            List<Integer> all = ports.stream()
                    .flatMap(port -> List.of(port, port + FreePorts.BUS_OFFSET).stream())
                    .toList();
            assertThat(all).doesNotHaveDuplicates().allMatch(port -> port < 32_768);
        } finally {
            ports.forEach(FreePorts::release);
        }
    }

    @Test
    void blocksAndSinglePortsNeverOverlap() {
        int size = 11;
        List<Integer> ports = IntStream.range(0, 60)
                .boxed()
                .flatMap(i -> {
                    int first = FreePorts.reserveBlock(size);
                    return Stream.concat(IntStream.range(first, first + size).boxed(), Stream.of(FreePorts.reserve()));
                })
                .toList();
        try {
            assertThat(ports).hasSize(60 * (size + 1)).doesNotHaveDuplicates();
        } finally {
            ports.forEach(FreePorts::release);
        }
    }

    @Test
    void aReservationIsVisibleToOtherProcesses() throws Exception {
        int port = FreePorts.reserve();
        assertThatThrownBy(() -> new DatagramSocket(port, InetAddress.getLoopbackAddress()))
                .isInstanceOf(BindException.class);
        assertThat(FreePorts.isFree(port)).as("free for the server").isTrue();
        FreePorts.release(port);
        new DatagramSocket(port, InetAddress.getLoopbackAddress()).close();
    }

    @Test
    void aPortWithAListenerIsNotFree() throws Exception {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(FreePorts.isFree(socket.getLocalPort())).isFalse();
        }
    }

    /**
     * A starting child process briefly holds all sockets of this JVM, including those that the JVM has closed in the
     * meantime.
     */
    @Test
    void checkingAPortDoesNotOccupyItWhileProcessesStart() throws Exception {
        int port = FreePorts.reserve();
        FutureTask<Void> starts = new FutureTask<>(() -> {
            for (int i = 0; i < 100; i++) {
                ProcessReaper.start(new ProcessBuilder("true")).waitFor();
            }
            return null;
        });
        new Thread(starts, "starts").start();
        try {
            do {
                assertThat(FreePorts.isFree(port)).isTrue();
            } while (!starts.isDone());
        } finally {
            starts.get();
            FreePorts.release(port);
        }
    }
}
