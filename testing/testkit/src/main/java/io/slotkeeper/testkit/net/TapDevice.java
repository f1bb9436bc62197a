package io.slotkeeper.testkit.net;

import com.sun.jna.LastErrorException;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A virtual Ethernet interface whose frames this process reads and writes. It exists until the process exits. Needs
 * 64-bit Linux. One thread may read while others write.
 */
final class TapDevice {
    private static final int O_RDWR = 2;
    private static final long TUNSETIFF = 0x400454caL;
    private static final short IFF_TAP_WITHOUT_HEADER = 0x1002;
    private static final int IFREQ_BYTES = 40;
    private static final int IFREQ_FLAGS_OFFSET = 16;
    private static final int MAX_FRAME_BYTES = 2048;

    static {
        // Without these properties, JNA creates directories in the user's home and runs ldconfig.
        System.getProperties().putIfAbsent("jna.tmpdir", System.getProperty("java.io.tmpdir"));
        System.getProperties().putIfAbsent("jna.platform.library.path", "");
        Native.register(TapDevice.class, NativeLibrary.getProcess());
    }

    private final int descriptor;
    private final byte[] buffer = new byte[MAX_FRAME_BYTES];

    /** Creates the interface in this process's network namespace. The name has at most 15 characters. */
    TapDevice(String name) {
        ByteBuffer request = ByteBuffer.allocate(IFREQ_BYTES).order(ByteOrder.nativeOrder());
        request.put(name.getBytes(StandardCharsets.US_ASCII)).putShort(IFREQ_FLAGS_OFFSET, IFF_TAP_WITHOUT_HEADER);
        descriptor = open("/dev/net/tun", O_RDWR);
        ioctl(descriptor, TUNSETIFF, request.array());
    }

    /** Blocks until the kernel sends a frame through the interface. */
    byte[] take() {
        return Arrays.copyOf(buffer, (int) read(descriptor, buffer, buffer.length));
    }

    /** Lets the interface receive a frame. Like a real one, an interface that is down drops it. */
    void deliver(byte[] frame) {
        write(descriptor, frame, frame.length);
    }

    private static native int open(String path, int flags) throws LastErrorException;

    private static native int ioctl(int descriptor, long request, byte[] argument) throws LastErrorException;

    private static native long read(int descriptor, byte[] buffer, long bytes) throws LastErrorException;

    private static native long write(int descriptor, byte[] buffer, long bytes);
}
