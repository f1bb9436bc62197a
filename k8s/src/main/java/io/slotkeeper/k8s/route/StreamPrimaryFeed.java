package io.slotkeeper.k8s.route;

import io.slotkeeper.client.Coordinators;
import io.slotkeeper.client.SlotFrame;
import io.slotkeeper.client.SlotStream;
import io.slotkeeper.client.Trouble;
import io.slotkeeper.k8s.coordinators.ApiAccess;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements {@link PrimaryFeed} with the stream of a group's coordinators. */
public final class StreamPrimaryFeed implements PrimaryFeed {
    private static final Logger LOG = LoggerFactory.getLogger(StreamPrimaryFeed.class);

    private final SlotStream stream;
    private volatile Optional<Primary> latest = Optional.empty();
    private volatile boolean tokenRejected;

    /** Opens the feed; see {@link PrimaryFeed.Factory#open}. */
    public StreamPrimaryFeed(List<URI> coordinators, ApiAccess access, Runnable onChange) {
        Coordinators anonymous = Coordinators.at(coordinators);
        Coordinators trusted = access.client().trust().map(anonymous::withTrust).orElse(anonymous);
        this.stream = SlotStream.open(
                access.client().token().map(trusted::withToken).orElse(trusted), -1, new SlotStream.Listener() {
                    @Override
                    public void frame(SlotFrame frame) {
                        frame.shards().stream()
                                .filter(group -> access.group()
                                        .map(names -> names.cluster().equals(group.id()))
                                        .orElse(true))
                                .flatMap(group -> group.primary().stream())
                                .findFirst()
                                .ifPresent(primary -> {
                                    latest = Optional.of(new Primary(primary.id(), frame.version()));
                                    onChange.run();
                                });
                    }

                    @Override
                    public void trouble(Trouble trouble) {
                        LOG.debug("{}", trouble);
                        if (trouble.kind() == Trouble.Kind.TOKEN
                                || (trouble.kind() == Trouble.Kind.UNREACHABLE
                                        && access.client().trust().isPresent())) {
                            tokenRejected = true;
                        }
                    }
                });
    }

    @Override
    public Optional<Primary> latest() {
        return latest;
    }

    @Override
    public void checkLiveness() {
        stream.doubt();
    }

    @Override
    public boolean isTokenRejected() {
        return tokenRejected;
    }

    @Override
    public void close() {
        stream.close();
    }
}
