package io.slotkeeper.testkit.check;

import java.util.ArrayList;
import java.util.List;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisException;

/** Runs many commands in few round trips, because each round trip costs a millisecond on a busy machine. */
final class Batches {
    private static final int SIZE = 250;

    private Batches() {}

    /** Runs the commands and returns their replies in order. A command may be executed twice. */
    static List<Object> run(UnifiedJedis client, List<? extends CommandObject<?>> commands) {
        List<Object> answers = new ArrayList<>();
        for (int from = 0; from < commands.size(); from += SIZE) {
            answers.addAll(runOne(client, commands.subList(from, Math.min(commands.size(), from + SIZE))));
        }
        return answers;
    }

    private static List<Object> runOne(UnifiedJedis client, List<? extends CommandObject<?>> batch) {
        try (AbstractPipeline pipeline = client.pipelined()) {
            List<Response<?>> pending = new ArrayList<>();
            batch.forEach(command -> pending.add(pipeline.executeCommand(command)));
            pipeline.sync();
            return pending.stream().<Object>map(Response::get).toList();
        } catch (JedisException | IllegalStateException unanswered) {
            // Only single commands follow redirections and find a new primary. A real error occurs again here.
            return batch.stream().<Object>map(client::executeCommand).toList();
        }
    }
}
