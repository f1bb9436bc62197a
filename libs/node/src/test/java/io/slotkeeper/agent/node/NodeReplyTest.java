package io.slotkeeper.agent.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.resp.RespWriter;
import org.junit.jupiter.api.Test;

class NodeReplyTest {
    @Test
    void anErrorRepeatsNoArgumentOfTheCommand() {
        NodeReply reply = NodeReply.error(
                "ERR unknown command 'MIGRATE', with args beginning with: 'host' '7000' 'AUTH' 'secret' ");
        assertThat(reply.error()).isEqualTo("ERR unknown command 'MIGRATE'");
        assertThat(NodeReply.error("LOADING Redis is loading").error()).isEqualTo("LOADING Redis is loading");
    }

    @Test
    void aStringReplyHasNoElements() {
        assertThat(NodeReply.of(RespWriter.bytes("OK")).size()).isZero();
    }
}
