package io.slotkeeper.coordinator.consensus.workaround;

import io.slotkeeper.bus.HostNames;
import io.slotkeeper.net.UrlAuthority;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.NameResolverProvider;
import org.apache.ratis.thirdparty.io.grpc.NameResolverRegistry;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;

/**
 * Makes gRPC resolve the host names of Ratis peers with {@link HostNames}. Its own resolver loses a peer while the name server is
 * silent, and rejects names with an underscore.
 */
public final class PeerNames extends NameResolverProvider {
    /** One above the priority of gRPC's DNS resolver. */
    private static final int PRIORITY = 6;

    private final NameResolverProvider dns;

    private PeerNames(NameResolverProvider dns) {
        this.dns = dns;
    }

    /** Takes effect for all channels that this process creates later. Call it once. */
    public static void register() {
        NameResolverRegistry registry = NameResolverRegistry.getDefaultRegistry();
        registry.register(new PeerNames(registry.getProviderForScheme("dns")));
    }

    @Override
    public NameResolver newNameResolver(URI target, NameResolver.Args args) {
        // The target is dns:///HOST:PORT.
        return UrlAuthority.of(URI.create("/" + target.getRawPath()))
                .filter(peer -> !HostNames.isAddress(peer.host()))
                .<NameResolver>map(peer -> new Resolver(peer, args))
                .orElseGet(() -> dns.newNameResolver(target, args));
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

    /** Answers whenever gRPC asks, which it does after each lost connection or failed lookup. */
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
            List<InetAddress> known = HostNames.SYSTEM.known(peer.host());
            if (known.isEmpty()) {
                var _ = HostNames.SYSTEM
                        .lookUp(peer.host())
                        .whenComplete((found, failure) -> report(failure == null ? groups(found) : unknown(failure)));
            } else {
                report(groups(known));
            }
        }

        private void report(StatusOr<List<EquivalentAddressGroup>> addresses) {
            ResolutionResult result =
                    ResolutionResult.newBuilder().setAddressesOrError(addresses).build();
            args.getSynchronizationContext().execute(() -> listener.onResult2(result));
        }

        private StatusOr<List<EquivalentAddressGroup>> groups(List<InetAddress> addresses) {
            return StatusOr.fromValue(addresses.stream()
                    .map(address -> new EquivalentAddressGroup(new InetSocketAddress(address, peer.port())))
                    .toList());
        }

        private StatusOr<List<EquivalentAddressGroup>> unknown(Throwable failure) {
            return StatusOr.fromStatus(Status.UNAVAILABLE
                    .withDescription("Unable to resolve host " + peer.host())
                    .withCause(failure));
        }

        @Override
        public void shutdown() {
            // The channel ignores the result of a lookup that is still running.
        }
    }
}
