package io.zitipekko.actors.router.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class InspectionsTest {
    @Test
    void aListIsAFieldOfAnObject() {
        assertThat(Inspections.list("links", List.of("a \"b\""))).isEqualTo("{\"links\":[\"a \\\"b\\\"\"]}");
    }
}
