package io.slotkeeper.client.lettuce;

import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.slotkeeper.client.TcpTimeouts;
import jdk.net.ExtendedSocketOptions;

/** Sets the {@link TcpTimeouts} on a channel, unless the application has shortened the keepalive itself. */
final class ChannelTimeouts {
    private static final int SYSTEM_IDLE_SECONDS = 7200;

    /** The options of the native transport are found by name, because it may not be on the class path. */
    private static final String EPOLL = "io.netty.channel.epoll.EpollChannelOption#";

    private ChannelTimeouts() {}

    static void applyTo(Channel channel) {
        if (!(channel instanceof SocketChannel)) {
            return;
        }
        ChannelConfig config = channel.config();
        ChannelOption<Integer> nativeIdle = ChannelOption.valueOf(EPOLL + "TCP_KEEPIDLE");
        Integer idle = config.getOption(
                config.getOption(nativeIdle) == null
                        ? NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE)
                        : nativeIdle);
        if (idle != null && idle < SYSTEM_IDLE_SECONDS && config.getOption(ChannelOption.SO_KEEPALIVE)) {
            return;
        }
        // A transport ignores the options of the other.
        config.setOption(ChannelOption.SO_KEEPALIVE, true);
        TcpTimeouts.KEEPALIVE.forEach((option, value) -> config.setOption(NioChannelOption.of(option), value));
        config.setOption(nativeIdle, TcpTimeouts.KEEPALIVE.get(ExtendedSocketOptions.TCP_KEEPIDLE));
        config.setOption(
                ChannelOption.valueOf(EPOLL + "TCP_KEEPINTVL"),
                TcpTimeouts.KEEPALIVE.get(ExtendedSocketOptions.TCP_KEEPINTERVAL));
        config.setOption(
                ChannelOption.valueOf(EPOLL + "TCP_KEEPCNT"),
                TcpTimeouts.KEEPALIVE.get(ExtendedSocketOptions.TCP_KEEPCOUNT));
        config.setOption(ChannelOption.valueOf(EPOLL + "TCP_USER_TIMEOUT"), TcpTimeouts.USER_TIMEOUT_MILLIS);
    }
}
