package io.slotkeeper.procedures.sentinel;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.NodeAccess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Makes Sentinels monitor a group, after a release or a failed takeover. Repeating it is harmless.
 *
 * @param servers the login that the Sentinels get for the servers
 */
record HandBack(GroupStatus group, NodeAccess servers) {
    /** A Sentinel reads the primary's replicas every 10 s, and may have missed the first time. */
    private static final Duration TIMEOUT = Duration.ofSeconds(25);

    /**
     * What one Sentinel is told.
     *
     * @param settings the values for {@code SENTINEL SET}, without the login
     */
    record Assignment(Sentinel sentinel, int quorum, Map<String, String> settings) {}

    /**
     * Checks that the primary accepts the login, because the Sentinels do not reveal theirs.
     *
     * @return a warning if this machine cannot reach the primary, which the Sentinels may still do
     * @throws CommandFailure if the login is refused
     */
    Optional<String> checkLogin() {
        try {
            ServerReply reply = new CommandEndpoint(group.primary(), servers).ask("PING");
            if (CommandEndpoint.refusesLogin(reply)) {
                throw CommandFailure.failed(
                        "The primary " + group.primary() + " refuses the login (" + reply.errorCode() + "). The"
                                + " Sentinels need it if they get the group back, and do not reveal their auth-pass."
                                + " Give it with --redis-password-file or " + RedisAccess.VARIABLE
                                + ", and their auth-user with --redis-user.");
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("The primary " + group.primary() + " cannot be reached from here ("
                    + CommandEndpoint.printable(e.toString()) + "), so the login for the Sentinels is not checked.");
        }
    }

    /** Configures all Sentinels, and waits until they could fail the group over. Returns one sentence per problem. */
    List<String> run(List<Assignment> assignments) {
        List<String> problems = new ArrayList<>();
        List<Sentinel> monitoring = new ArrayList<>();
        for (Assignment assignment : assignments) {
            try {
                monitor(assignment);
                monitoring.add(assignment.sentinel());
                problems.addAll(applySettings(assignment));
            } catch (CommandFailure e) {
                problems.add(e.getMessage());
            }
        }
        Deadline deadline = Deadline.in(TIMEOUT);
        List<String> waitingFor = obstacles(monitoring);
        while (!waitingFor.isEmpty() && deadline.awaitNextPoll()) {
            waitingFor = obstacles(monitoring);
        }
        problems.addAll(waitingFor);
        return problems;
    }

    private void monitor(Assignment assignment) {
        Sentinel sentinel = assignment.sentinel();
        if (sentinel.group(group.name()).isEmpty()) {
            sentinel.monitor(group.name(), group.primary(), assignment.quorum());
        }
        servers.login().user().ifPresent(user -> sentinel.set(group.name(), "auth-user", user));
        servers.login().password().ifPresent(password -> sentinel.set(group.name(), "auth-pass", password));
    }

    /** Applies each setting that differs on its own, because {@code deny-scripts-reconfig} refuses only some. */
    private List<String> applySettings(Assignment assignment) {
        Sentinel sentinel = assignment.sentinel();
        Map<String, String> current =
                sentinel.group(group.name()).map(SentinelEntry::settings).orElse(Map.of());
        List<String> problems = new ArrayList<>();
        assignment.settings().forEach((setting, value) -> {
            try {
                if (!value.equals(current.get(setting))) {
                    sentinel.set(group.name(), setting, value);
                }
            } catch (CommandFailure e) {
                problems.add(e.getMessage() + " Restore `sentinel " + setting + " " + group.name() + " " + value
                        + "` in its sentinel.conf.");
            }
        });
        return problems;
    }

    private List<String> obstacles(List<Sentinel> sentinels) {
        return sentinels.stream()
                .flatMap(sentinel -> obstacle(sentinel, sentinels.size() - 1).stream())
                .toList();
    }

    private Optional<String> obstacle(Sentinel sentinel, int peers) {
        Optional<SentinelEntry> view;
        try {
            view = sentinel.group(group.name());
        } catch (CommandFailure e) {
            return Optional.of(e.getMessage());
        }
        if (view.filter(each -> each.seesPrimary() && Addresses.areSame(each.address(), group.primary()))
                .isEmpty()) {
            return Optional.of(sentinel + " does not see the primary " + group.primary()
                    + ". Check that it runs, and that the Sentinel can reach it and log in.");
        }
        int replicas = view.get().number("num-slaves");
        int others = view.get().number("num-other-sentinels");
        return replicas >= group.connectedReplicas() && others >= peers
                ? Optional.empty()
                : Optional.of(sentinel + " has found only " + replicas + " of " + group.connectedReplicas()
                        + " replicas and " + others + " of " + peers + " other Sentinels. See its log.");
    }

    /** Returns the command that adds the group to a Sentinel by hand. */
    static String monitorCommand(GroupStatus group, int quorum) {
        return "SENTINEL MONITOR " + group.name() + " " + group.primary().host() + " "
                + group.primary().port() + " " + quorum;
    }
}
