package io.slotkeeper.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.commandline.Terminal;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Help.Ansi;

class StatusViewTest {

    @Test
    void theFirstLineEndsWithTheClusterNameIfThereIsOne() {
        PrintWriter unused = new PrintWriter(new StringWriter());
        Terminal terminal = new Terminal(unused, unused, Ansi.OFF);
        ObjectNode status = JsonNodeFactory.instance
                .objectNode()
                .put("phase", "active")
                .put("version", 4)
                .put("leader", "c1");

        assertThat(StatusView.summary(terminal, status, 100)).startsWith("active  version 4  leader c1\n");
        assertThat(StatusView.summary(terminal, status.put("clusterName", "eu-1"), 100))
                .startsWith("active  version 4  leader c1  cluster eu-1\n");
    }
}
