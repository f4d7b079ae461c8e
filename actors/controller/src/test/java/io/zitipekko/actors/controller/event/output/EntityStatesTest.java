package io.zitipekko.actors.controller.event.output;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.WebKey;
import io.zitipekko.actors.model.entity.WebSecret;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.ConfigTypeId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.registry.EntityTypes;
import io.zitipekko.transport.identity.Fingerprint;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Programs that read OpenZiti's audit log find the same fields here. */
class EntityStatesTest {
    private static JsonNode json(Entity entity) {
        return EntityStates.json(entity, Instant.EPOCH);
    }

    @Test
    void commonFieldsAreAtTheTop() {
        for (Entity entity : List.of(
                Samples.identity("i1"),
                Samples.service("s1"),
                Samples.router("r1", false),
                Samples.password("a1", "i1", "joe"))) {
            assertThat(json(entity).fieldNames())
                    .toIterable()
                    .contains("id", "createdAt", "updatedAt", "tags", "isSystem")
                    .doesNotContain("meta", "system");
        }
    }

    @Test
    void theKeyOfAWebAppIsInNoEvent() {
        WebKey key = new WebKey(new ServiceId("s1"), Samples.META, "private");

        assertThat(json(key) + " " + key).contains("s1").doesNotContain("private");
    }

    @Test
    void theUserAndTheQueryOfAChecksUrlAreInNoEvent() {
        ObjectNode data = JsonNodeFactory.instance.objectNode();
        data.putArray("httpChecks").addObject().put("url", "http://me:pri@vate@wiki:80/health?key=private");
        data.withArray("httpChecks").addObject().put("url", "http://me:private#word@wiki/");
        Config config = new Config(new ConfigId("c1"), Samples.META, "wiki", new ConfigTypeId("host"), data);

        assertThat(json(config).at("/data/httpChecks/0/url").asText()).isEqualTo("http://***@wiki:80/health?***");
        assertThat(json(config).toString()).doesNotContain("private");
        assertThat(config.data().toString()).contains("private");
    }

    @Test
    void theValueOfAFixedHeaderIsInNoEvent() {
        WebSecret secret = new WebSecret(new ServiceId("s1"), Samples.META, "wiki", Map.of("a", "private"));

        assertThat(json(secret) + " " + secret).contains("wiki").doesNotContain("private");
    }

    @Test
    void fieldsHaveOpenZitisNamesAndValues() {
        assertThat(json(Samples.identity("i1")).fieldNames())
                .toIterable()
                .contains("isAdmin", "isDefaultAdmin", "identityTypeId", "disabled")
                .doesNotContain("admin", "defaultAdmin", "type");
        assertThat(json(Samples.service("s1").with().maxIdleTimeMillis(3).build())
                        .path("maxIdleTime")
                        .asLong())
                .isEqualTo(3_000_000);
        assertThat(json(Samples.router("r1", false)).fieldNames())
                .toIterable()
                .contains("isVerified", "isTunnelerEnabled")
                .doesNotContain("verified", "tunnelerEnabled");
        assertThat(json(Samples.terminator("t1", "s1", "r1")).path("precedence").asText())
                .isEqualTo("default");
        assertThat(json(Samples.password("a1", "i1", "joe")).path("type").asText())
                .isEqualTo("updb");
    }

    @Test
    void eachStoredFieldIsPublishedOrWithheldOnPurpose() {
        Set<Class<?>> records = new LinkedHashSet<>();
        EntityTypes.all().forEach(type -> collect(type.type(), records));

        assertThat(records)
                .isNotEmpty()
                .allSatisfy(type -> assertThat(
                                EntityStates.FIELDS.getOrDefault(EntityStates.nameOf(type), List.of()).stream()
                                        .map(field -> field.replace("-", "")))
                        .as("in event-fields.txt, list each field of %s, and put a minus before a secret", type)
                        .containsAll(Stream.of(type.getRecordComponents())
                                .map(RecordComponent::getName)
                                .toList()));
    }

    @Test
    void aFieldThatIsNotListedIsInNoEvent() {
        record Unlisted(ServiceId id, Entity.Meta meta, String apiKey) implements Entity {}
        Identity outer = Samples.identity("i1")
                .withInfo(Map.of("inner", new Unlisted(new ServiceId("s1"), Samples.META, "private")), Map.of());

        assertThat(json(outer).toString()).contains("inner").doesNotContain("private");
    }

    private static void collect(Type type, Set<Class<?>> found) {
        if (type instanceof ParameterizedType generic) {
            Stream.of(generic.getActualTypeArguments()).forEach(argument -> collect(argument, found));
        } else if (type instanceof Class<?> plain
                && !EntityId.class.isAssignableFrom(plain)
                && plain != Fingerprint.class) {
            if (plain.isSealed()) {
                Stream.of(plain.getPermittedSubclasses()).forEach(subtype -> collect(subtype, found));
            } else if (plain.isRecord() && found.add(plain)) {
                Stream.of(plain.getRecordComponents()).forEach(field -> collect(field.getGenericType(), found));
            }
        }
    }
}
