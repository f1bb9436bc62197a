package io.slotkeeper.core.protocol;

import java.util.Arrays;
import java.util.List;

/**
 * The capabilities of a server process, as its agent has determined them.
 *
 * @param names the names of {@link Capability} constants, which may include those of a later release
 */
public record ServerCapabilities(List<String> names) implements WireMessage {

    public ServerCapabilities {
        names = List.copyOf(names);
    }

    public static ServerCapabilities of(ServerRelease release) {
        return new ServerCapabilities(Arrays.stream(Capability.values())
                .filter(capability -> capability.isIn(release))
                .map(Capability::name)
                .toList());
    }

    public boolean has(Capability capability) {
        return names.contains(capability.name());
    }

    static ServerCapabilities decode(byte[] bytes) {
        return WireFormat.decode(bytes, "server capabilities", ServerCapabilities.class);
    }
}
