package io.slotkeeper.cli.quickstart;

import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.core.options.WriteSafety;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * What the user asked a quickstart to be.
 *
 * @param topology the nodes
 * @param coordinators 1, 3 or 5
 * @param ports of the coordinators
 * @param dataDir kept afterwards; absent: a temporary one
 * @param restartDelay how long a killed node stays away
 * @param tls whether agents and coordinators have certificates
 * @param writeSafety what stops a primary that is cut off
 * @param redis binary and password
 */
record QuickstartSettings(
        Topology topology,
        int coordinators,
        QuickstartPorts ports,
        Optional<Path> dataDir,
        Duration restartDelay,
        boolean tls,
        WriteSafety writeSafety,
        Redis redis) {
    /** Everything listens here. */
    static final String HOST = "127.0.0.1";

    /**
     * The servers.
     *
     * @param binary absent: the one on the PATH, else the embedded one
     * @param access how to log in
     */
    record Redis(Optional<Path> binary, RedisAccess access) {
        Optional<String> password() {
            return access.password();
        }

        @Override
        public String toString() {
            return "Redis[binary=" + binary + ", " + access + "]";
        }
    }

    /** Where the first coordinator serves. */
    String url() {
        return "http://" + HOST + ":" + ports.http();
    }
}
