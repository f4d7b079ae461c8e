package io.zitipekko.actors.controller.history.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.type.registry.EntityTypes;
import io.zitipekko.transport.identity.Fingerprint;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;

class AccessFieldsTest {
    private static final Pattern SECRET = Pattern.compile("(?i).*(secret|token|jwt|hash|salt|codes|password)");
    /** These only sound like secrets. */
    private static final Set<String> PUBLIC =
            Set.of("AuthPolicy.extJwt", "ExternalJwtSigner.targetToken", "SsoProvider.deviceCodes", "Endpoints.token");

    @Test
    void eachFieldOfEachEntityIsMarkedOrExcused() {
        SoftAssertions softly = new SoftAssertions();
        for (Class<?> type : records()) {
            AccessFields.Marks marks = AccessFields.of(type);
            if (!marks.excused().equals(List.of("*"))) {
                softly.assertThat(Stream.concat(marked(type), marks.excused().stream()))
                        .as("in AccessFields, mark each field of %s that decides access, and excuse the others", type)
                        .containsExactlyInAnyOrderElementsOf(Stream.of(type.getRecordComponents())
                                .map(RecordComponent::getName)
                                .filter(name -> !Set.of("id", "meta").contains(name))
                                .toList());
            }
        }
        softly.assertAll();
    }

    @Test
    void noSecretIsMarked() {
        assertThat(records().stream().flatMap(type -> marked(type).map(name -> type.getSimpleName() + "." + name)))
                .filteredOn(field -> SECRET.matcher(field).matches())
                .containsExactlyInAnyOrderElementsOf(PUBLIC);
    }

    private static Stream<String> marked(Class<?> type) {
        return AccessFields.of(type).marked().stream().map(mark -> mark.replace("~", ""));
    }

    /** The entities, and the records that their marked fields can hold. */
    private static Set<Class<?>> records() {
        Set<Class<?>> found = new LinkedHashSet<>();
        EntityTypes.all().forEach(type -> collect(type.type(), found));
        return found;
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
                Stream.of(plain.getRecordComponents())
                        .filter(field -> marked(plain).anyMatch(field.getName()::equals))
                        .forEach(field -> collect(field.getGenericType(), found));
            }
        }
    }
}
