package io.slotkeeper.coordinator.consensus.workaround;

import io.slotkeeper.net.UrlAuthority;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.NameResolverProvider;
import org.apache.ratis.thirdparty.io.grpc.NameResolverRegistry;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;

/**
 * Lets Ratis connect to peers whose host names have an underscore, which gRPC's DNS resolver rejects. That resolver
 * still handles all other names.
 */
public final class UnderscoreNames extends NameResolverProvider {
    /** One above the priority of gRPC's DNS resolver. */
    private static final int PRIORITY = 6;

    private final NameResolverProvider dns;

    private UnderscoreNames(NameResolverProvider dns) {
        this.dns = dns;
    }

    /** Takes effect for all channels that this process creates later. Call it once. */
    public static void register() {
        NameResolverRegistry registry = NameResolverRegistry.getDefaultRegistry();
        registry.register(new UnderscoreNames(registry.getProviderForScheme("dns")));
    }

    @Override
    public NameResolver newNameResolver(URI target, NameResolver.Args args) {
        // The target is dns:///HOST:PORT.
        if (!target.toString().contains("_")) {
            return dns.newNameResolver(target, args);
        }
        return new Resolver(UrlAuthority.of(URI.create("/" + target.getPath())).orElseThrow(), args);
    }

    @Override
    public String getDefaultScheme() {
        return dns.getDefaultScheme();
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    @Override
    protected int priority() {
        return PRIORITY;
    }

    /** Looks the name up whenever gRPC asks, which it does after each lost connection or failed lookup. */
    private static final class Resolver extends NameResolver {
        private final UrlAuthority peer;
        private final Args args;
        private volatile Listener2 listener;

        Resolver(UrlAuthority peer, Args args) {
            this.peer = peer;
            this.args = args;
        }

        /** Returns a name that TLS accepts. Coordinators verify each other's role, and not their host names. */
        @Override
        public String getServiceAuthority() {
            return "coordinator";
        }

        @Override
        public void start(Listener2 results) {
            listener = results;
            refresh();
        }

        @Override
        public void refresh() {
            args.getOffloadExecutor().execute(() -> {
                ResolutionResult result = ResolutionResult.newBuilder()
                        .setAddressesOrError(lookUp())
                        .build();
                args.getSynchronizationContext().execute(() -> listener.onResult2(result));
            });
        }

        private StatusOr<List<EquivalentAddressGroup>> lookUp() {
            try {
                return StatusOr.fromValue(Stream.of(InetAddress.getAllByName(peer.host()))
                        .map(address -> new EquivalentAddressGroup(new InetSocketAddress(address, peer.port())))
                        .toList());
            } catch (UnknownHostException e) {
                return StatusOr.fromStatus(Status.UNAVAILABLE
                        .withDescription("Unable to resolve host " + peer.host())
                        .withCause(e));
            }
        }

        @Override
        public void shutdown() {
            // The channel ignores the result of a lookup that is still running.
        }
    }
}
