package io.zitipekko.stacks;

import static io.zitipekko.stacks.Stack.await;
import static org.apache.pekko.http.javadsl.server.Directives.attribute;
import static org.apache.pekko.http.javadsl.server.Directives.complete;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.pekkohttp.ZitiHttp;
import io.zitipekko.sdk.ZitiContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.unmarshalling.Unmarshaller;
import org.junit.jupiter.api.Test;

/** Runs the README's lines for Pekko HTTP. */
final class ReadmeExampleIT extends InMemory {
    private static final Path README = Path.of("../../README.md");
    private static final Path SOURCE = Path.of("src/test/java/io/zitipekko/stacks/ReadmeExampleIT.java");

    private static CompletionStage<HttpResponse> example(ClassicActorSystemProvider system, ZitiContext context) {
        ZitiHttp http = ZitiHttp.of(system, context);
        return http.bind("shop", attribute(ZitiHttp.CALLER, caller -> complete("hello, " + caller.getName())))
                .thenCompose(server -> http.singleRequest(HttpRequest.GET("http://shop.ziti/")));
    }

    @Test
    void theRouteGreetsItsCaller() throws Exception {
        HttpResponse response = await(example(ends.system(), alice.context()));

        assertThat(await(Unmarshaller.entityToString().unmarshal(response.entity(), ends.system())))
                .isEqualTo("hello, alice");
    }

    @Test
    void theReadmeHasTheseLines() throws IOException {
        String block = Files.readString(README).split("```java\n", 2)[1].split("```", 2)[0];

        assertThat(Files.readString(SOURCE))
                .contains(block.lines().map(String::strip).toList());
    }
}
