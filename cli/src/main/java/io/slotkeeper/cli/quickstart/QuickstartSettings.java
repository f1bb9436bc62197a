package io.slotkeeper.cli.quickstart;

import io.slotkeeper.cli.process.CoordinatorSettings.PreferenceSettings;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.core.options.WriteSafety;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a quickstart, as parsed from its flags.
 *
 * @param topology the layout of the nodes
 * @param coordinators 1, 3 or 5
 * @param ports the coordinators' ports
 * @param dataDir the directory to keep after the run; empty for a temporary one
 * @param restartDelay the delay before a killed node is restarted
 * @param tls whether agents and coordinators use mutual TLS
 * @param writeSafety how acknowledged writes are protected
 * @param preference where primaries should run
 * @param redis the Redis binary and password
 */
record QuickstartSettings(
        Topology topology,
        int coordinators,
        QuickstartPorts ports,
        Optional<Path> dataDir,
        Duration restartDelay,
        boolean tls,
        WriteSafety writeSafety,
        PreferenceSettings preference,
        Redis redis) {
    /** The address that all processes listen on. */
    static final String HOST = "127.0.0.1";

    /**
     * The settings of the Redis servers.
     *
     * @param binary the redis-server executable; if empty, the one on the PATH or else the embedded one
     * @param access the Redis credentials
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

    /** Returns the REST URL of the first coordinator. */
    String url() {
        return "http://" + HOST + ":" + ports.http();
    }
}
