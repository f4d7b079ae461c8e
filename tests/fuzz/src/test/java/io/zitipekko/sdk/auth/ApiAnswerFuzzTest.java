package io.zitipekko.sdk.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.fuzz.Bounds;
import io.zitipekko.sdk.edge.Refusals;
import io.zitipekko.sdk.http.HttpAnswer;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeHeader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** The answers of a controller and the refusals of a router, as the SDK reads them: no item makes a list unreadable. */
class ApiAnswerFuzzTest {
    static Stream<byte[]> answers() {
        return Stream.of(
                        "[{'name':'r1','isOnline':true,'supportedProtocols':{'tls':'tls://r1:3022'}},{'name':'r2','urls':{'tls':'tls://no such host:1'}}]",
                        "[{'id':'s','name':'db','permissions':['Dial'],'config':{'a':{}},'postureQueries':[{'postureQueries':[{'id':'q','queryType':'PROCESS','process':{'path':'/a'},'timeout':-1}]}]}]",
                        "{'error':{'code':'NOT_FOUND','message':'no','cause':{'reason':'none'}}}",
                        "{'message':'no','code':10,'retryHint':2,'failingPostureCheckIds':['a']}",
                        "{'sub':7,'aud':['a',null],'exp':1e99}",
                        "<html>")
                .map(text -> text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("answers")
    @FuzzTest
    void anyAnswerIsRead(byte[] bytes) {
        HttpAnswer answer = new HttpAnswer(400, new String(bytes, StandardCharsets.UTF_8));
        Headers structured = Headers.builder()
                .bytes(EdgeHeader.STRUCTURED_ERROR, bytes)
                .bytes(EdgeHeader.ERROR_CODE, bytes)
                .build();
        Bounds.hold(bytes.length, () -> {
            JsonNode list = ApiAnswers.json(answer);

            TokenClaims.of("e30." + Base64.getUrlEncoder().encodeToString(bytes) + ".c")
                    .ifPresent(claims -> {
                        assertThat(claims.audiences()).doesNotContainNull();
                        claims.expiry()
                                .ifPresent(end -> assertThat(end.toEpochMilli()).isNotNegative());
                    });
            TokenClaims.of(answer.body()).ifPresent(TokenClaims::audiences);
            assertThat(ApiAnswers.edgeRouters(list)).hasSize(list.size());
            list.forEach(json -> ApiAnswers.service(json, false));
            assertThat(ApiAnswers.refusal("GET", URI.create("https://ctrl.test/"), answer))
                    .hasMessageContaining("400");
            assertThat(Refusals.of("dial", Message.of(EdgeContentType.STATE_CLOSED, structured, bytes)))
                    .hasMessageStartingWith("dial refused: ");
        });
    }
}
