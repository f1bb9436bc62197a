package io.slotkeeper.agent.slots;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MigrationLinksTest {
    @Test
    void linksAreFoundByTheirFlagsWhateverTheirLastCommandIs() {
        String clients = """
                id=3 addr=127.0.0.1:40001 name= flags=N db=0 cmd=client|list user=default
                id=4 addr=127.0.0.1:40002 name= flags=i db=0 cmd=set user=(superuser)
                id=5 addr=127.0.0.1:40003 name= flags=E db=0 cmd=NULL user=(superuser)
                id=6 addr=127.0.0.1:40004 name= flags=N db=0 cmd=cluster|syncslots user=default
                id=7 addr=127.0.0.1:40005 name=flags=i flags=Se db=0 cmd=replconf user=default
                """;

        assertThat(MigrationLinks.clientIds(clients)).containsExactly("4", "5", "6");
    }
}
