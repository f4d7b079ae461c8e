package io.zitipekko.overlay;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.sdk.http.HttpAnswer;
import io.zitipekko.sdk.http.HttpsCalls;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.transport.tls.SslContexts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A provider's requests to the SCIM API of one controller. Bodies have single quotes for double ones. */
public final class ScimClient {
    private final HttpsCalls http;
    private final String url;
    private final String token;

    public ScimClient(NetworkHome home, int controller, String token) {
        try {
            String ca = Files.readString(home.authorities());
            this.http = new HttpsCalls(SslContexts.anonymousClientOfControllers(ca), MiniOverlay.PATIENCE, 1 << 20);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        this.url = "https://" + home.apiAddress(controller) + "/scim/v2/";
        this.token = token;
    }

    /** Returns the user's id. */
    public String createUser(String userName, String externalId) {
        return send("POST", "Users", "{'userName':'" + userName + "','externalId':'" + externalId + "'}")
                .path("id")
                .asText();
    }

    /** Returns the group's id. */
    public String createGroup(String name, String member) {
        return send("POST", "Groups", "{'displayName':'" + name + "','members':[{'value':'" + member + "'}]}")
                .path("id")
                .asText();
    }

    public void setActive(String user, boolean active) {
        send("PATCH", "Users/" + user, "{'Operations':[{'op':'replace','value':{'active':" + active + "}}]}");
    }

    /** @param op {@code add} or {@code remove} */
    public void changeMember(String group, String op, String user) {
        send(
                "PATCH",
                "Groups/" + group,
                "{'Operations':[{'op':'" + op + "','path':'members','value':[{'value':'" + user + "'}]}]}");
    }

    public void delete(String resource) {
        send("DELETE", resource, null);
    }

    /** The request must succeed. */
    public JsonNode send(String method, String resource, @Nullable String body) {
        HttpAnswer answer = MiniOverlay.await(http.send(
                method,
                URI.create(url + resource),
                Map.of("Authorization", "Bearer " + token, "Content-Type", "application/scim+json"),
                body == null ? null : body.replace('\'', '"')));
        assertThat(answer.status()).as(answer.body()).isBetween(200, 204);
        try {
            return JsonText.parse(answer.body().isEmpty() ? "{}" : answer.body());
        } catch (IOException e) {
            throw new UncheckedIOException(answer.body(), e);
        }
    }
}
