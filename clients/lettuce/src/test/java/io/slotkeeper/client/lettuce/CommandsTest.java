package io.slotkeeper.client.lettuce;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.StatusOutput;
import io.lettuce.core.protocol.Command;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandKeyword;
import io.lettuce.core.protocol.CommandType;
import io.slotkeeper.client.Resend;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommandsTest {
    @Test
    void anOptionIsFoundHoweverItWasPassed() {
        assertThat(List.of(
                        keyAndValue().add(CommandKeyword.NX),
                        keyAndValue().add("nx"),
                        keyAndValue().addKey("NX"),
                        keyAndValue().addValue("NX"),
                        keyAndValue().add("NX".getBytes(StandardCharsets.US_ASCII))))
                .noneMatch(arguments -> mayRunTwice(CommandType.SET, arguments, Resend.REPEATABLE));
    }

    @Test
    void aWordInsideAValueIsNoOption() {
        assertThat(mayRunTwice(CommandType.SET, keyAndValue(), Resend.REPEATABLE))
                .isTrue();
    }

    @Test
    void aStreamConsumerIsRepeatableButAProducerIsNot() {
        assertThat(mayRunTwice(CommandType.XREADGROUP, keyAndValue(), Resend.REPEATABLE))
                .isTrue();
        assertThat(mayRunTwice(CommandType.XACK, keyAndValue(), Resend.REPEATABLE))
                .isTrue();
        assertThat(mayRunTwice(CommandType.XREADGROUP, keyAndValue(), Resend.READS))
                .isFalse();
        assertThat(mayRunTwice(CommandType.XADD, keyAndValue(), Resend.REPEATABLE))
                .isFalse();
    }

    private static CommandArgs<String, String> keyAndValue() {
        return new CommandArgs<>(StringCodec.UTF8).addKey("lock").addValue("a NX b\r\n$2\r\nNX\r\n");
    }

    private static boolean mayRunTwice(CommandType type, CommandArgs<String, String> arguments, Resend resend) {
        return Commands.mayRunTwice(new Command<>(type, new StatusOutput<>(StringCodec.UTF8), arguments), resend);
    }
}
