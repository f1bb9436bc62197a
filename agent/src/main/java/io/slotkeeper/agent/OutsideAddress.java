package io.slotkeeper.agent;

import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.core.map.Address;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's address for external clients: none, a fixed one, or one that another process keeps in a file. Thread-safe. */
public final class OutsideAddress {
    public static final OutsideAddress NONE = new OutsideAddress(Optional.empty(), Optional.empty());

    private static final Logger LOG = LoggerFactory.getLogger(OutsideAddress.class);

    private final Optional<Path> file;
    private volatile Optional<Address> current;
    private String lastText = "";

    private OutsideAddress(Optional<Path> file, Optional<Address> current) {
        this.file = file;
        this.current = current;
    }

    /**
     * Returns a fixed address.
     *
     * @throws IllegalArgumentException unless the text is {@code host:port}
     */
    public static OutsideAddress of(String text) {
        return new OutsideAddress(Optional.empty(), Optional.of(parse(text)));
    }

    /** Returns the address in a file, which may be missing or empty for now. Blocks. */
    public static OutsideAddress from(Path file) {
        OutsideAddress address = new OutsideAddress(Optional.of(file), Optional.empty());
        address.reload();
        return address;
    }

    private static Address parse(String text) {
        RedisAddress address = RedisAddress.parse(text);
        if (address.isUnix()) {
            throw new IllegalArgumentException("--outside '" + text + "' is not an address: use HOST:PORT");
        }
        return new Address(address.host(), address.port());
    }

    Optional<Address> current() {
        return current;
    }

    boolean canChange() {
        return file.isPresent();
    }

    /** Reads the file again. The last address stays while the file has no valid one. Blocks. */
    synchronized void reload() {
        try {
            String text =
                    Files.readString(file.orElseThrow()).replace("\uFEFF", "").strip();
            if (!text.isEmpty() && !text.equals(lastText)) {
                lastText = text;
                current = Optional.of(parse(text));
            }
        } catch (IOException e) {
            LOG.debug("{} cannot be read", file.orElseThrow(), e);
        } catch (IllegalArgumentException e) {
            LOG.warn("{} is ignored, because it does not hold HOST:PORT.", file.orElseThrow());
        }
    }
}
