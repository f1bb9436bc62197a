package io.slotkeeper.testkit.net;

import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** The process of a {@link Relay}. It exits when its standard input is closed. */
final class RelayMain {
    private RelayMain() {}

    /** Takes the delay in nanoseconds, the loss in percent, and the host names. */
    public static void main(String[] args) throws IOException {
        long delayNanos = Long.parseLong(args[0]);
        double lossPercent = Double.parseDouble(args[1]);
        ScheduledExecutorService delayed = Executors.newSingleThreadScheduledExecutor();
        for (int i = 2; i < args.length; i++) {
            TapDevice host = new TapDevice(Relay.hostEnd(args[i]));
            TapDevice port = new TapDevice(Switch.port(args[i]));
            repeat(() -> host.deliver(port.take()));
            repeat(() -> {
                byte[] frame = host.take();
                if (ThreadLocalRandom.current().nextDouble(100) >= lossPercent) {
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
