package io.slotkeeper.client.lettuce;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioSocketChannel;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ChannelTimeoutsTest {
    private static final ChannelOption<Integer> IDLE = NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE);

    private final Channel channel = new NioSocketChannel();

    @AfterEach
    void close() {
        channel.unsafe().closeForcibly();
    }

    @Test
    void aChannelGetsAShortKeepalive() {
        ChannelHandlers.setTimeouts(channel);

        assertThat(channel.config().getOption(ChannelOption.SO_KEEPALIVE)).isTrue();
        assertThat(channel.config().getOption(IDLE)).isEqualTo(5);
    }

    @Test
    void theApplicationsOwnKeepaliveStays() {
        channel.config().setOption(ChannelOption.SO_KEEPALIVE, true);
        channel.config().setOption(IDLE, 60);

        ChannelHandlers.setTimeouts(channel);

        assertThat(channel.config().getOption(IDLE)).isEqualTo(60);
    }
}
