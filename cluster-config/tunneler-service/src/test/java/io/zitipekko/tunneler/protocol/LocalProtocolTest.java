package io.zitipekko.tunneler.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.sdk.json.JsonText;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The texts are those of 0.7.0, whose tunneler runs until its restart after an upgrade. */
final class LocalProtocolTest {
    private static final Map<Request<?>, String> REQUESTS = Map.ofEntries(
            Map.entry(new Request.About(), "{'request':'ABOUT'}"),
            Map.entry(new Request.Status(), "{'request':'STATUS'}"),
            Map.entry(new Request.Services(), "{'request':'SERVICES'}"),
            Map.entry(new Request.Machine("db", "a:1"), "{'request':'MACHINE','service':'db','address':'a:1'}"),
            Map.entry(new Request.Explain("db", ""), "{'request':'EXPLAIN','service':'db','address':''}"),
            Map.entry(new Request.Ping("db", ""), "{'request':'PING','service':'db','address':''}"),
            Map.entry(new Request.Connect("a:1"), "{'request':'CONNECT','address':'a:1'}"),
            Map.entry(new Request.Refusal("a:1"), "{'request':'REFUSAL','address':'a:1'}"),
            Map.entry(new Request.Way("db"), "{'request':'WAY','service':'db'}"),
            Map.entry(new Request.Forwards(), "{'request':'FORWARDS'}"),
            Map.entry(
                    new Request.AddForward("db:1", true, Optional.of(7L), Optional.of("127.0.0.2")),
                    "{'request':'ADD_FORWARD','forward':'db:1','wait':true,'pid':7,'loopback':'127.0.0.2'}"),
            Map.entry(new Request.RemoveForward("db", Optional.empty()), "{'request':'REMOVE_FORWARD','forward':'db'}"),
            Map.entry(new Request.Networks("db"), "{'request':'NETWORKS','service':'db'}"),
            Map.entry(
                    new Request.MoveNames("acme", List.of("db")),
                    "{'request':'MOVE_NAMES','network':'acme','names':['db']}"),
            Map.entry(new Request.Logins(), "{'request':'LOGINS'}"),
            Map.entry(new Request.LoginTicket("f"), "{'request':'LOGIN_TICKET','file':'f'}"),
            Map.entry(new Request.Renew("f", "t"), "{'request':'RENEW','file':'f','token':'t'}"),
            Map.entry(
                    new Request.AccessRequests(Optional.empty(), "p", Optional.of(json("{'a':1}"))),
                    "{'request':'ACCESS_REQUESTS','path':'p','body':{'a':1}}"));

    private static JsonNode json(String text) {
        return JsonText.orMissing(text.replace('\'', '"'));
    }

    /** Reads the data, and checks that the response is written as it was read. */
    private static <R extends Response> R exchanged(Request<R> request, String data) {
        JsonNode sent = json("{'data':" + data + "}");
        R response = LocalProtocol.readResponse(request, sent.toString());
        assertThat(json(LocalProtocol.write(response))).isEqualTo(sent);
        return response;
    }

    @Test
    void eachRequestKeepsItsForm() {
        assertThat(REQUESTS.keySet())
                .<Class<?>>extracting(Object::getClass)
                .containsExactlyInAnyOrder(Request.class.getPermittedSubclasses());
        REQUESTS.forEach((request, text) -> {
            assertThat(json(LocalProtocol.write(request))).isEqualTo(json(text));
            assertThat(LocalProtocol.readRequest(json(text).toString())).isEqualTo(request);
        });
    }

    @Test
    void responsesKeepTheirForm() {
        assertThat(exchanged(new Request.About(), "{'pid':7,'intercepts':true,'identities':[{'name':'a','file':'f'}]}")
                        .files())
                .containsExactly(Path.of("f"));
        assertThat(exchanged(new Request.Connect(""), "{}")).isEqualTo(Response.Proxy.NONE);
        assertThat(exchanged(new Request.Refusal(""), "'no'").text()).isEqualTo("no");
        assertThat(exchanged(new Request.MoveNames("", List.of()), "['db']").names())
                .containsExactly("db");
        assertThat(exchanged(new Request.Way(""), "{'port':1080,'connect':'c','lost':[],'intercept':{}}")
                        .proxy()
                        .port())
                .contains(1080);
        assertThat(exchanged(new Request.Services(), "[{'id':'1','name':'db','addresses':[],'mayAskFor':'8h'}]")
                        .rows())
                .extracting(ServiceRow::mayAskFor)
                .containsExactly(Optional.of("8h"));
        assertThat(exchanged(
                                new Request.Logins(),
                                "[{'file':'f','network':'','expiresAt':'2027-01-31T12:00:00.123Z','due':true}]")
                        .logins())
                .containsExactly(new Response.Logins.Login("f", "", Instant.parse("2027-01-31T12:00:00.123Z"), true));
    }

    @Test
    void anErrorEndsTheCommandWithItsReason() {
        assertThatThrownBy(() -> LocalProtocol.readResponse(new Request.About(), LocalProtocol.writeError("use sudo")))
                .hasMessage("use sudo");
    }

    @Test
    void anUnknownRequestAsksForARestart() {
        for (String text : List.of("{\"request\":\"LATER\"}", "[]", "SCREEN 9.9")) {
            assertThatThrownBy(() -> LocalProtocol.readRequest(text)).hasMessageContaining("restart it");
        }
    }

    @Test
    void aRenewalDoesNotPrintItsToken() {
        assertThat(new Request.Renew("file", "secret").toString()).doesNotContain("secret");
    }
}
