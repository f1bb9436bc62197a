package io.slotkeeper.bus;

import io.netty.util.NetUtil;
import io.slotkeeper.bus.connection.TimeLimit;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves host names without blocking the caller. The system resolver blocks for 10 s if the name server is silent, so it runs on
 * threads of its own.
 *
 * <p>A caller gets the last good answer at once, and its request starts a refresh in the background. That answer never expires,
 * because a name that stops resolving says nothing about its host. A caller waits only for a name that is not in regular use. A
 * process therefore calls {@link #known} periodically for every name that a failover may need. Thread-safe.
 */
public final class HostNames {
    /** The resolver of this process. */
    public static final HostNames SYSTEM = new HostNames(InetAddress::getAllByName, Duration.ofSeconds(1));

    private static final Logger LOG = LoggerFactory.getLogger(HostNames.class);
    private static final int THREADS = 8;
    private static final long FIRST_ANSWER_MILLIS = 1000;

    /** The answer for a name that has not been used for this time is probably outdated. */
    private static final long UNUSED_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** How long a caller waits for a new answer before it gets the outdated one. */
    private static final long NEW_ANSWER_MILLIS = 200;

    private final NameService service;
    private final long refreshNanos;
    private final Map<String, Name> names = new ConcurrentHashMap<>();
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            3,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("host-names").factory());

    /** A blocking lookup. */
    public interface NameService {
        InetAddress[] addressesOf(String host) throws UnknownHostException;
    }

    /** @param refreshInterval the shortest time between two lookups of one name */
    public HostNames(NameService service, Duration refreshInterval) {
        this.service = service;
        this.refreshNanos = refreshInterval.toNanos();
        threads.allowCoreThreadTimeOut(true);
    }

    /** Returns whether the host is an IP address, which needs no lookup. */
    public static boolean isAddress(String host) {
        return NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
    }

    /** Returns the last known addresses of a host, all of one IP family; empty if it has not resolved yet. */
    public List<InetAddress> known(String host) {
        if (isAddress(host)) {
            return literal(host);
        }
        Name name = names.computeIfAbsent(host, Name::new);
        name.use();
        return name.addresses;
    }

    /** Like {@link #known}, but waits for the first answer. Fails with {@link UnknownHostException}, on any thread. */
    public CompletableFuture<List<InetAddress>> lookUp(String host) {
        return isAddress(host)
                ? CompletableFuture.completedFuture(literal(host))
                : names.computeIfAbsent(host, Name::new).answer();
    }

    /** Returns the IP address of a host as text. Fails if there is none within a second. Call it on an event loop. */
    public Future<String> addressOf(Vertx vertx, String host) {
        return isAddress(host)
                ? Future.succeededFuture(host)
                : first(vertx, host).map(InetAddress::getHostAddress);
    }

    /** Like {@link #addressOf}, for a connection. The result still has the name, for TLS. */
    public Future<SocketAddress> resolve(Vertx vertx, SocketAddress remote) {
        return remote.isDomainSocket() || isAddress(remote.host())
                ? Future.succeededFuture(remote)
                : first(vertx, remote.host())
                        .map(address -> SocketAddress.inetSocketAddress(new InetSocketAddress(address, remote.port())));
    }

    private Future<InetAddress> first(Vertx vertx, String host) {
        CompletableFuture<List<InetAddress>> answer = lookUp(host);
        if (answer.isDone() && !answer.isCompletedExceptionally()) {
            return Future.succeededFuture(answer.join().get(0));
        }
        return TimeLimit.within(
                        vertx, FIRST_ANSWER_MILLIS, Future.fromCompletionStage(answer, vertx.getOrCreateContext()))
                .map(addresses -> addresses.get(0))
                .recover(failure -> Future.failedFuture(new UnknownHostException("cannot resolve " + host
                        + (failure instanceof TimeoutException ? ": the name server does not answer" : ""))));
    }

    private static List<InetAddress> literal(String address) {
        try {
            return List.of(InetAddress.getByName(address));
        } catch (UnknownHostException unknownScope) {
            return List.of(NetUtil.createInetAddressFromIpAddressString(address.split("%", 2)[0]));
        }
    }

    private final class Name {
        private final String host;
        private volatile List<InetAddress> addresses = List.of();
        private CompletableFuture<List<InetAddress>> lookup = CompletableFuture.completedFuture(List.of());
        private long startedNanos = System.nanoTime() - refreshNanos;
        private long usedNanos = System.nanoTime();
        private boolean failing;

        Name(String host) {
            this.host = host;
        }

        synchronized void use() {
            usedNanos = System.nanoTime();
            if (lookup.isDone() && usedNanos - startedNanos >= refreshNanos) {
                startedNanos = usedNanos;
                CompletableFuture<List<InetAddress>> next = new CompletableFuture<>();
                lookup = next;
                threads.execute(() -> refresh(next));
            }
        }

        synchronized CompletableFuture<List<InetAddress>> answer() {
            boolean outdated = System.nanoTime() - usedNanos > UNUSED_NANOS;
            use();
            List<InetAddress> last = addresses;
            if (last.isEmpty()) {
                return lookup.copy();
            }
            return outdated
                    ? lookup.exceptionally(failure -> last)
                            .completeOnTimeout(last, NEW_ANSWER_MILLIS, TimeUnit.MILLISECONDS)
                    : CompletableFuture.completedFuture(last);
        }

        private void refresh(CompletableFuture<List<InetAddress>> result) {
            try {
                InetAddress[] all = service.addressesOf(host);
                // The other family would only name the same hosts again.
                addresses = Arrays.stream(all)
                        .filter(address -> address.getAddress().length == all[0].getAddress().length)
                        .toList();
                if (failing) {
                    LOG.info("{} resolves again.", host);
                }
                failing = false;
                result.complete(addresses);
            } catch (UnknownHostException | RuntimeException e) {
                if (!failing && !addresses.isEmpty()) {
                    failing = true;
                    LOG.warn(
                            "{} does not resolve, so its last address {} stays in use.",
                            host,
                            addresses.get(0).getHostAddress());
                }
                result.completeExceptionally(e);
            }
        }
    }
}
