package io.slotkeeper.blackbox.lab;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Optional;

/** The only name server of a {@link Sandbox}. It resolves the {@linkplain Host#dnsName names} of the lab's hosts. */
public final class NameServer {
    /** Where {@code resolv.conf} is a link into {@code /run}, its target is missing in the sandbox. */
    private static final String USE = """
            set -e
            echo "nameserver $0" >/run/resolv.conf
            file=$(readlink -m /etc/resolv.conf)
            case $file in /run/*) mkdir -p "${file%/*}" && touch "$file" ;; esac
            mount --bind /run/resolv.conf "$file"
            """;

    private static final int HEADER_BYTES = 12;
    private static final short TYPE_A = 1;
    private static final short CLASS_IN = 1;
    private static final short ANSWER = (short) 0x8180;
    private static final short NO_SUCH_NAME = (short) 0x8183;
    private static final short NAME_OF_QUESTION = (short) 0xc00c;
    private static final int TTL_SECONDS = 30;

    private final Lab lab;
    private final DatagramSocket socket;
    private volatile boolean answering = true;

    public NameServer(Lab lab) throws IOException {
        this.lab = lab;
        this.socket = new DatagramSocket(new InetSocketAddress(Network.CLIENT_ADDRESS, 53));
        Shell.run("sh", "-c", USE, Network.CLIENT_ADDRESS);
        Thread thread = new Thread(this::serve, "name-server");
        thread.setDaemon(true);
        thread.start();
    }

    /** A server that does not answer drops the queries, so each lookup waits for its timeout. */
    public void setAnswering(boolean answering) {
        this.answering = answering;
    }

    private void serve() {
        try {
            while (true) {
                DatagramPacket query = new DatagramPacket(new byte[512], 512);
                socket.receive(query);
                if (answering) {
                    ByteBuffer reply = reply(query.getData());
                    byte[] bytes = new byte[reply.flip().remaining()];
                    reply.get(bytes);
                    socket.send(new DatagramPacket(bytes, bytes.length, query.getSocketAddress()));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The message format is that of RFC 1035, section 4.1. */
    private ByteBuffer reply(byte[] query) throws IOException {
        StringBuilder name = new StringBuilder();
        int end = HEADER_BYTES;
        for (; query[end] != 0; end += query[end] + 1) {
            name.append(name.isEmpty() ? "" : ".").append(new String(query, end + 1, query[end], US_ASCII));
        }
        Optional<Host> host = lab.hosts().stream()
                .filter(it -> it.dnsName().contentEquals(name))
                .findFirst();
        boolean found = host.isPresent() && ByteBuffer.wrap(query).getShort(end + 1) == TYPE_A;

        ByteBuffer reply = ByteBuffer.allocate(512).put(query, 0, 2);
        reply.putShort(host.isPresent() ? ANSWER : NO_SUCH_NAME);
        reply.putShort((short) 1).putShort((short) (found ? 1 : 0)).putInt(0);
        reply.put(query, HEADER_BYTES, end + 5 - HEADER_BYTES);
        if (found) {
            reply.putShort(NAME_OF_QUESTION).putShort(TYPE_A).putShort(CLASS_IN).putInt(TTL_SECONDS);
            reply.putShort((short) 4)
                    .put(InetAddress.getByName(host.get().address()).getAddress());
        }
        return reply;
    }
}
