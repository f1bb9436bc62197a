package io.slotkeeper.testkit.net;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** The process of a {@link Relay}. It exits when its standard input is closed. */
final class RelayMain {
    /** An Ethernet frame begins with the addresses of its receiver and its sender. */
    private static final int ADDRESS_BYTES = 6;

    private RelayMain() {}

    /** Takes the delay in nanoseconds, the loss in percent, the hosts of a remote site, and all host names. */
    public static void main(String[] args) throws IOException {
        long delayNanos = Long.parseLong(args[0]);
        double lossPercent = Double.parseDouble(args[1]);
        List<String> remoteSite = List.of(args[2].split(",", -1));
        Map<ByteBuffer, Boolean> remoteByAddress = new ConcurrentHashMap<>();
        ScheduledExecutorService delayed = Executors.newSingleThreadScheduledExecutor();
        for (int i = 3; i < args.length; i++) {
            TapDevice host = new TapDevice(Relay.hostEnd(args[i]));
            TapDevice port = new TapDevice(Switch.port(args[i]));
            boolean remote = remoteSite.contains(args[i]);
            boolean inSite = !args[i].equals(TestNetwork.OUTSIDE);
            repeat(() -> host.deliver(port.take()));
            repeat(() -> {
                byte[] frame = host.take();
                if (inSite) {
                    remoteByAddress.putIfAbsent(ByteBuffer.wrap(frame, ADDRESS_BYTES, ADDRESS_BYTES), remote);
                }
                boolean crossesSites = inSite
                        && remoteByAddress.getOrDefault(ByteBuffer.wrap(frame, 0, ADDRESS_BYTES), remote) != remote;
                if (!args[2].isEmpty() && !crossesSites) {
                    port.deliver(frame);
                } else if (ThreadLocalRandom.current().nextDouble(100) >= lossPercent) {
                    var _ = delayed.schedule(() -> port.deliver(frame), delayNanos, TimeUnit.NANOSECONDS);
                }
            });
        }
        System.out.println(Relay.READY);
        System.in.transferTo(OutputStream.nullOutputStream());
        System.exit(0);
    }

    private static void repeat(Runnable step) {
        new Thread(() -> {
                    while (!Thread.currentThread().isInterrupted()) {
                        step.run();
                    }
                })
                .start();
    }
}
