package io.slotkeeper.client.lettuce;

import io.lettuce.core.protocol.CommandHandler;
import io.lettuce.core.protocol.CommandWrapper;
import io.lettuce.core.protocol.RedisCommand;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;

/**
 * Remembers what was sent over one connection, so that Lettuce does not send it again when the connection breaks, unless it may. Answers come
 * in the order of the commands. Confined to the event loop of its channel.
 */
final class UnansweredCommands extends ChannelDuplexHandler {
    private final Deque<PatientCommand<?, ?, ?>> sent = new ArrayDeque<>();
    private final AbandonedChannels abandoned;

    private UnansweredCommands(AbandonedChannels abandoned) {
        this.abandoned = abandoned;
    }

    /** Adds one to every connection, after what the application's own customizer does. */
    record Installer(NettyCustomizer own, AbandonedChannels abandoned) implements NettyCustomizer {
        @Override
        public void afterBootstrapInitialized(Bootstrap bootstrap) {
            own.afterBootstrapInitialized(bootstrap);
        }

        @Override
        public void afterChannelInitialized(Channel channel) {
            own.afterChannelInitialized(channel);
            ChannelHandlerContext commands = channel.pipeline().context(CommandHandler.class);
            if (commands != null) {
                // Nearer to the socket: it hears of the end before Lettuce takes its commands back.
                channel.pipeline()
                        .addBefore(commands.name(), "slotkeeper-unanswered", new UnansweredCommands(abandoned));
            }
        }
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) throws Exception {
        if (message instanceof RedisCommand<?, ?, ?> command) {
            remember(ctx.channel(), command);
        } else if (message instanceof Collection<?> batch) {
            batch.stream()
                    .filter(RedisCommand.class::isInstance)
                    .forEach(command -> remember(ctx.channel(), (RedisCommand<?, ?, ?>) command));
        }
        super.write(ctx, message, promise);
    }

    private void remember(Channel channel, RedisCommand<?, ?, ?> command) {
        while (!sent.isEmpty() && !sent.peek().awaitsAnswerOn(channel)) {
            sent.remove();
        }
        PatientCommand<?, ?, ?> patient = CommandWrapper.unwrap(command, PatientCommand.class);
        if (patient != null) {
            patient.sent(channel);
            sent.add(patient);
        } else {
            abandoned.sent(command);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) throws Exception {
        sent.stream().filter(command -> command.awaitsAnswerOn(ctx.channel())).forEach(PatientCommand::connectionLost);
        sent.clear();
        super.channelInactive(ctx);
    }
}
