package io.zitipekko.sdk.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Test;

final class JsonTextTest {
    @Test
    void readsAndWritesLikeAnObjectMapper() throws Exception {
        ObjectMapper mapper = new ObjectMapper();
        for (String text : List.of(
                "{\"b\":[1,-2147483649,9223372036854775808,0.1,1e3,true,false,null,{},[]],\"a\":\"\\u00e4\\n\\\"\"}",
                "{\"twice\":1,\"other\":2,\"twice\":3}",
                "null",
                "\"text\"",
                "[1] and more")) {
            JsonNode expected = mapper.readTree(text);

            assertThat(JsonText.parse(text)).isEqualTo(expected);
            assertThat(JsonText.of(expected)).isEqualTo(mapper.writeValueAsString(expected));
        }
    }

    @Test
    void aFieldCopiedFromOneThatIsMissingIsWrittenAsNull() {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.set("copied", body.path("absent"));
        body.put("next", 1);

        assertThat(JsonText.of(body)).isEqualTo("{\"copied\":null,\"next\":1}").isEqualTo(body.toString());
    }

    @Test
    void namesWhatItWouldDropOfAFile() {
        assertThat(JsonText.dropped("{\"a\": {\"a\": [{\"a\": 1}, {\"a\": 2}]}}\r\n"))
                .isEmpty();
        assertThat(JsonText.dropped("{\"a\": \"" + "x".repeat(100_000) + "\"}\n"))
                .isEmpty();
        assertThat(JsonText.dropped("{\"id\": {\"key\": \"secret\",\n\"key\": 2}}"))
                .hasValue("line 2: duplicate key 'key', so the first one has no effect: remove one of them");
        for (String rest : List.of("{\"b\": 2}", "}", ", \"b\": 2}")) {
            assertThat(JsonText.dropped("{\"a\": 1}" + rest)).get().asString().contains("the JSON ends here");
        }
    }

    @Test
    void aBlankTextHasNoValue() throws Exception {
        assertThat(JsonText.parse(" \n").isMissingNode()).isTrue();
    }

    @Test
    void refusesWhatIsCutOffOrTooDeep() {
        for (String text :
                List.of("<html>", "{", "{\"a\"", "{\"a\":", "{\"a\":}", "[1,", "[}", "\"a", "[".repeat(100_000))) {
            assertThatThrownBy(() -> JsonText.parse(text)).isInstanceOf(JsonProcessingException.class);
            assertThat(JsonText.orMissing(text).isMissingNode()).isTrue();
        }
    }
}
