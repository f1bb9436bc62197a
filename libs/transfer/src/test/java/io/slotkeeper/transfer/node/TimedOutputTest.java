package io.slotkeeper.transfer.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.transfer.node.NodeLink.TimedOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class TimedOutputTest {
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aWriteToAPeerThatNeverReadsTimesOut() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket socket = new Socket(silent.getInetAddress(), silent.getLocalPort())) {
            socket.setSendBufferSize(4096);
            OutputStream out = new TimedOutput(socket.getOutputStream(), socket, 200);

            assertThatThrownBy(() -> out.write(new byte[16 << 20])).isInstanceOf(SocketTimeoutException.class);
        }
    }
}
