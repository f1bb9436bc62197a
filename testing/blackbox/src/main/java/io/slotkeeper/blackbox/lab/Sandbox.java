package io.slotkeeper.blackbox.lab;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The network, mount and PID namespaces around one installation.
 *
 * <p>The suite has no cleanup code. When the sandbox's first process exits, for whatever reason, the kernel kills all
 * others, and releases the hosts' namespaces, the mounts, the loop devices and the files, which are all in memory.
 */
public final class Sandbox {
    /** Inside the sandbox, a private and empty file system. */
    static final Path SCRATCH = Path.of("/run");

    /**
     * The mount is shared, so that an agent with its own mount namespace does not keep an unmounted disk alive. Servers
     * and clients get the priority that the launcher takes, or else a starting JVM would stall those of all hosts. As
     * for a service, that priority also applies to the session, because Linux weighs sessions against each other.
     */
    private static final String INIT = """
            set -e
            mount -t tmpfs --make-shared sandbox /run
            ip link set lo up
            renice -n -10 -p $$ >/dev/null || :
            { echo -10 >/proc/self/autogroup; } 2>/dev/null || :
            "$@"
            exit
            """;

    private Sandbox() {}

    /** The sandbox also ends with the thread that starts this command. */
    public static List<String> around(List<String> command) {
        List<String> wrapped = new ArrayList<>(List.of("setsid", "setpriv", "--pdeathsig", "KILL"));
        wrapped.addAll(List.of("unshare", "--net", "--mount", "--pid", "--fork", "--mount-proc", "--kill-child"));
        wrapped.addAll(List.of("sh", "-c", INIT, "sandbox"));
        wrapped.addAll(command);
        return wrapped;
    }

    /** Says why this machine cannot run the suite, if it cannot. */
    public static Optional<String> unavailable() {
        String trial = """
                set -e
                command -v perl ss nsenter kill tar >/dev/null
                ip link add lan type bridge
                nft 'add table ip t; add chain ip t c; add rule ip t c meta skgid 1 tcp dport 1 reject with tcp reset'
                mkdir /run/disk
                mkfs.ext4 -q /run/image 8M >/dev/null
                mount -o loop /run/image /run/disk
                """;
        Shell.Result result = Shell.attempt(new ProcessBuilder(around(List.of("sh", "-c", trial))));
        return result.code() == 0
                ? Optional.empty()
                : Optional.of("The suite needs Linux, root, loop devices, iproute2, nftables, e2fsprogs and perl: "
                        + result.output());
    }
}
