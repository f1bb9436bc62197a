package io.slotkeeper.agent.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.agent.node.ServerPort.LocalPort;
import io.slotkeeper.core.detect.ProcessEvidence;
import io.slotkeeper.local.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class LocalPortTest {

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "0.0.0.0"})
    void onlyAListenerIsASignOfLife(String bound) throws IOException {
        int number = FreePorts.reserve();
        LocalPort port = LocalPort.of("localhost", number).orElseThrow();
        assertThat(port.check()).isEqualTo(ProcessEvidence.EXITED);

        try (ServerSocket listener = new ServerSocket(number, 1, InetAddress.getByName(bound));
                Socket client = new Socket(InetAddress.getLoopbackAddress(), number)) {
            assertThat(port.check()).isEqualTo(ProcessEvidence.ALIVE);

            // Closing this end first leaves a connection on the port, as a crash does.
            listener.accept().close();
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
        assertThat(port.check()).isEqualTo(ProcessEvidence.EXITED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.77", "redis.example"})
    void otherHostsAndNamesAreNotChecked(String host) {
        assertThat(LocalPort.of(host, 6379)).isEmpty();
    }
}
