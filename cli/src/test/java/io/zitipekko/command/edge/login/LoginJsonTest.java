package io.zitipekko.command.edge.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoginJsonTest {
    private static final Path FILE = Path.of("work.json").toAbsolutePath();
    private static final SavedLogin FULL = new SavedLogin(
            "https://a:1",
            "token",
            "line\nline",
            URI.create("https://a:1/oidc"),
            "refresh",
            "second",
            new KeyFiles("ü.json", "cert", "key"),
            List.of("https://b:1"),
            FILE,
            true);
    private static final SavedLogin LEAST = new SavedLogin("u", "t", "c", null, null, null, null, null, FILE, false);

    /** Earlier releases map the record with Jackson. */
    @Test
    void earlierReleasesAndThisOneReadEachOthersFiles() throws IOException {
        ObjectMapper earlier = new ObjectMapper();
        for (SavedLogin login : List.of(FULL, LEAST)) {
            ObjectNode ours = (ObjectNode) earlier.readTree(LoginJson.of(login));
            String theirs =
                    earlier.<ObjectNode>valueToTree(login).without("file").toString();

            assertThat(ours.has("readOnly")).isEqualTo(login.readOnly());
            assertThat(earlier.treeToValue(ours.put("file", FILE.toString()), SavedLogin.class))
                    .isEqualTo(login);
            assertThat(LoginJson.read(FILE, theirs)).isEqualTo(login);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "{'url':'u','token':'t'}",
                "{'url':'u','token':'t','caPem':'c','readOnly':'yes'}",
                "{'url':'u','token':'t','caPem':'c','restricted':true}"
            })
    void aFileThatIsNotUnderstoodIsRefused(String json) {
        assertThatIOException().isThrownBy(() -> LoginJson.read(FILE, json.replace('\'', '"')));
    }
}
