package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.agent.SaveProgress;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.SlotCommand;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Gets the node's data onto its disk, as {@link SaveProgress} directs. The node is polled only while a command runs. */
public final class SaveDataHandler {
    private static final long POLL_MILLIS = 20;
    private static final long REPLY_AFTER_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    /** The leader has given up a save that it has not asked about for this long. */
    private static final long FORGET_AFTER_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final List<RedisRequest> READ = List.of(
            RedisRequest.INFO_SERVER,
            RedisRequest.of("INFO", "persistence"),
            RedisRequest.INFO_REPLICATION,
            RedisRequest.configGet("appendfsync"));

    private final Vertx vertx;
    private final NodeCommands node;
    private final String name;
    private final Map<Long, Save> saves = new HashMap<>();

    private record Save(SaveProgress progress, long askedNanos) {}

    /** @param name the node's address, for messages */
    public SaveDataHandler(Vertx vertx, NodeCommands node, String name) {
        this.vertx = vertx;
        this.node = node;
        this.name = name;
    }

    public Future<Outcome> handle(SlotCommand.SaveData command) {
        long now = System.nanoTime();
        saves.values().removeIf(save -> now - save.askedNanos() > FORGET_AFTER_NANOS);
        Save save = saves.compute(
                command.request(),
                (request, known) ->
                        new Save(known == null ? new SaveProgress(command.offset()) : known.progress(), now));
        return poll(save.progress(), now + REPLY_AFTER_NANOS).recover(Outcome::fromFailure);
    }

    private Future<Outcome> poll(SaveProgress progress, long replyNanos) {
        return node.run(READ).compose(replies -> {
            InfoReply info = InfoReply.of(replies.subList(0, 3));
            String fsync = replies.get(3).fields().getOrDefault("appendfsync", "no");
            SaveProgress.Step step = progress.next(reading(info, fsync), System.nanoTime());
            return switch (step) {
                case DONE -> reply(0);
                case FAILED -> failure("the save has failed");
                case WAIT -> pollAgain(progress, replyNanos);
                case BGSAVE, BGREWRITEAOF ->
                    node.run(RedisRequest.of(step.name())).compose(reply -> {
                        boolean busy = reply.error().contains("in progress")
                                || reply.error().contains("child process");
                        if (!reply.isError()) {
                            progress.onForked();
                        }
                        return reply.isError() && !busy
                                ? failure(step + " was refused (" + reply.error() + ")")
                                : pollAgain(progress, replyNanos);
                    });
            };
        });
    }

    private static SaveProgress.Reading reading(InfoReply info, String fsync) {
        boolean aof = info.number("aof_enabled", 0) == 1;
        long children = info.number("rdb_bgsave_in_progress", 0)
                + info.number("aof_rewrite_in_progress", 0)
                + info.number("aof_rewrite_scheduled", 0);
        return new SaveProgress.Reading(
                info.text("run_id"),
                info.isPrimary() ? Long.MAX_VALUE : info.offset(),
                aof ? fsync : "",
                children > 0,
                info.number("aof_pending_bio_fsync", 0) > 0 || (aof && !isOk(info, "aof_last_write_status")),
                isOk(info, aof ? "aof_last_bgrewrite_status" : "rdb_last_bgsave_status"),
                info.number("server_time_usec", 0) / 1_000_000,
                info.number("rdb_last_save_time", 0));
    }

    private static boolean isOk(InfoReply info, String field) {
        return info.text(field).equals("ok");
    }

    private Future<Outcome> pollAgain(SaveProgress progress, long replyNanos) {
        return System.nanoTime() - replyNanos > 0
                ? reply(1)
                : vertx.timer(POLL_MILLIS).compose(due -> poll(progress, replyNanos));
    }

    private static Future<Outcome> reply(long remaining) {
        return Future.succeededFuture(Outcome.doneWithLeft(remaining).markFresh());
    }

    private Future<Outcome> failure(String cause) {
        return Future.succeededFuture(
                Outcome.failed(MoveProblem.SAVE_FAILED.message(name + " cannot write its data to disk: " + cause)));
    }
}
