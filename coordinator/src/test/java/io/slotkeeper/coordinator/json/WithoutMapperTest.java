package io.slotkeeper.coordinator.json;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.DatabindCodec;
import io.vertx.core.json.jackson.JacksonCodec;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Checks that the coordinator never uses Jackson's ObjectMapper. The mapper is not in the coordinator's CDS archive, so
 * its first use would block an event loop while its classes load.
 */
class WithoutMapperTest {
    private static final ArchRule NO_MAPPER =
            noClasses().should().accessTargetWhere(describe("it loads the mapper", WithoutMapperTest::loadsMapper));

    private static boolean loadsMapper(JavaAccess<?> access) {
        return access.getTargetOwner().getSimpleName().matches("(Object|Json)Mapper")
                || (access.getTargetOwner().getPackageName().startsWith(ObjectMapper.class.getPackageName())
                        && access.getName().matches("to(Pretty)?String"));
    }

    @Test
    void noCodeCallsTheMapperOrPrintsATree() {
        NO_MAPPER.check(new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("io.slotkeeper.coordinator"));
        assertThatThrownBy(() -> NO_MAPPER.check(new ClassFileImporter().importClasses(JsonTextTest.class)))
                .hasMessageContainingAll("JsonNode.toString", "ObjectMapper.readTree");
    }

    /** Coordinators of the first release send and expect the output of the databind codec. */
    @Test
    void vertxWritesTheSameJsonWithoutTheMapper() {
        assertThat(Json.CODEC).isExactlyInstanceOf(JacksonCodec.class);
        JsonObject message = new JsonObject()
                .put("bytes", new byte[] {-5, -1, 0, 62})
                .put("peers", new JsonObject(Map.of("c1", "ü:1")))
                .put("long", Long.MIN_VALUE)
                .put("rate", 0.1)
                .putNull("leader");
        DatabindCodec earlier = new DatabindCodec();
        String text = earlier.toString(message);

        assertThat(message.encode()).isEqualTo(text);
        assertThat(new JsonObject(text).getMap()).isEqualTo(earlier.fromString(text, Map.class));
        assertThat(new JsonObject(text).getBinary("bytes")).containsExactly(-5, -1, 0, 62);
    }
}
