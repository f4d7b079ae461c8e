package io.zitipekko.actors.model.type.web;

import static io.zitipekko.actors.model.Samples.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.entity.WebSecret;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A Bind policy decides which hosts get an app's secret header. */
final class WebSecretsTest {
    private final InMemoryModel model = InMemoryModel.create();

    private void commit(Change... changes) {
        model.propose(Samples.proposal(changes)).toCompletableFuture().join();
    }

    private static ServicePolicy bind(String id, Semantic semantic, String roles, String services) {
        return Samples.servicePolicy(id, PolicyType.BIND, semantic, List.of(roles.split(" ")), List.of(services));
    }

    @BeforeEach
    void onlyDb1HostsTheWiki() {
        commit(
                put(Samples.identity("db1", "hosts", "trusted")),
                put(Samples.identity("other", "hosts")),
                put(Samples.service("wiki", "apps")),
                put(Samples.service("plain")));
        commit(put(bind("wiki", Semantic.ALL_OF, "#hosts #trusted", "@wiki")));
        commit(put(WebSecrets.TYPE, new WebSecret(new ServiceId("wiki"), Samples.META, "wiki", Map.of("a", "hidden"))));
    }

    @ParameterizedTest
    @CsvSource({
        "ALL_OF, #hosts, #apps, true",
        "ALL_OF, #trusted, @wiki, true",
        "ANY_OF, #hosts #trusted, @wiki, true",
        "ANY_OF, #all, #all, true",
        "ANY_OF, #nobody-yet, @wiki, true",
        "ANY_OF, @other, @wiki, true",
        "ALL_OF, @other, @wiki, true",
        "ANY_OF, @db1, @wiki, false",
        "ALL_OF, @db1, @wiki, false",
        "ALL_OF, #hosts #trusted #more, @wiki, false",
        "ANY_OF, #all, @plain, false"
    })
    void aFurtherPolicyIsRefusedIfItCanSelectAnotherHost(
            Semantic semantic, String roles, String services, boolean refused) {
        Throwable failure = catchThrowable(() -> commit(put(bind("further", semantic, roles, services))));

        assertThat(String.valueOf(failure).contains("secret header"))
                .as("%s", failure)
                .isEqualTo(refused);
        assertThat(failure != null).isEqualTo(refused);
    }

    @Test
    void afterAPolicyForAllHostsNoRoleIsNew() {
        commit(put(bind("all", Semantic.ANY_OF, "#all", "@plain")));
        commit(put(
                WebSecrets.TYPE, new WebSecret(new ServiceId("plain"), Samples.META, "plain", Map.of("a", "hidden"))));

        assertThatCode(() -> commit(put(bind("further", Semantic.ANY_OF, "#hosts", "@plain"))))
                .doesNotThrowAnyException();
        assertThat(catchThrowable(() -> commit(put(bind("named", Semantic.ANY_OF, "@other", "@wiki")))))
                .as("another app")
                .hasMessageContaining("secret header");
    }

    @Test
    void anAppLacksEachHeaderThatHasNoValue() {
        commit(put(Samples.config(
                "web",
                WebApps.CONFIG_TYPE,
                "{\"name\": \"web\", \"target\": \"http://a:80\", \"headers\": [\"A\", \"B\"]}")));
        Service service = Samples.service("web", "web", List.of(new ConfigId("web")));
        WebApp app = WebApps.of(model.view(), service).orElseThrow();

        assertThat(WebSecrets.lack(app, WebSecrets.of(model.view(), new ServiceId("wiki"))))
                .get()
                .asString()
                .contains("--web-header B=FILE");
        assertThat(WebSecrets.lack(app, Map.of("a", "1", "b", "2"))).isEmpty();
    }
}
