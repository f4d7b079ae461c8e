package io.zitipekko.stacks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.pekkohttp.ZitiHttp;
import io.zitipekko.sdk.host.Caller;
import java.net.ConnectException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.Principal;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.http.javadsl.ServerBinding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory;
import org.springframework.boot.security.autoconfigure.actuate.web.reactive.ReactiveManagementWebSecurityAutoConfiguration;
import org.springframework.boot.security.autoconfigure.web.reactive.ReactiveWebSecurityAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Each stack of the guide on a network in memory. {@link RollingRestartIT} runs them on a real one. */
@Timeout(120)
final class StacksIT extends InMemory {
    static Set<String> stacks() {
        return Stack.all().keySet();
    }

    @ParameterizedTest
    @MethodSource("stacks")
    void carriesShortAndLongMessagesAndKnowsTheCaller(String name) throws Exception {
        Stack.Call call = Stack.all().get(name).start(ends);

        for (String text : List.of("hello", "0123456789".repeat(150_000), "again")) {
            assertThat(call.send(text)).isEqualTo("alice[billing] verified: " + text);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"mvc", "webflux"})
    void springSecurityAsksForTheRoleAtEachRequestOfAConnection(String name) throws Exception {
        Stack.all().get(name).start(ends);
        assertThat(post().statusCode()).isEqualTo(200);

        network.identity("alice", "support");

        HttpResponse<String> refused = post();
        assertThat(refused.statusCode()).isEqualTo(403);
        assertThat(refused.headers().firstValue("Set-Cookie")).isEmpty();
    }

    private HttpResponse<String> post(String... headers) throws Exception {
        HttpRequest.Builder request = SpringStacks.post("shop.ziti", "x");
        return alice.httpClient()
                .send(
                        (headers.length == 0 ? request : request.headers(headers)).build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    @SpringBootConfiguration
    @EnableAutoConfiguration(
            exclude = {ReactiveWebSecurityAutoConfiguration.class, ReactiveManagementWebSecurityAutoConfiguration.class
            })
    @RestController
    static class PlainWebFlux {
        @Bean
        NettyReactiveWebServerFactory netty() {
            return new NettyReactiveWebServerFactory();
        }

        @PostMapping("/")
        String echo(Principal caller) {
            return Stack.answer((Caller) caller, "");
        }
    }

    @Test
    void webFluxGivesTheCallerAsItsPrincipalWhateverTheHeadersSay() throws Exception {
        SpringStacks.serve(
                ends, PlainWebFlux.class, WebApplicationType.REACTIVE, "spring.main.cloud-platform=kubernetes");

        assertThat(post("X-Forwarded-For", "10.0.0.1").body()).isEqualTo("alice[billing] verified: ");
    }

    @Test
    void pekkoHttpFinishesARequestWhenItTerminatesAndTakesNoNewOne() throws Exception {
        CompletableFuture<Void> asked = new CompletableFuture<>();
        CompletableFuture<org.apache.pekko.http.javadsl.model.HttpResponse> answer = new CompletableFuture<>();
        ServerBinding server = Stack.await(ZitiHttp.of(ends.system(), host.context())
                .bind("shop", (org.apache.pekko.http.javadsl.model.HttpRequest _) -> {
                    asked.complete(null);
                    return answer;
                }));
        var slow = alice.httpClient()
                .sendAsync(SpringStacks.post("shop", "").build(), HttpResponse.BodyHandlers.ofString());
        Stack.await(asked);

        Stack.await(server.unbind());
        var terminated = server.terminate(Duration.ofMinutes(1));
        assertThatThrownBy(() -> alice.sockets().dial("shop")).isInstanceOf(ConnectException.class);
        answer.complete(
                org.apache.pekko.http.javadsl.model.HttpResponse.create().withEntity("done"));

        assertThat(Stack.await(slow).body()).isEqualTo("done");
        assertThat(terminated).succeedsWithin(Duration.ofSeconds(30));
    }

    @Test
    void pekkoHttpsClientSaysWhyADialHasFailed() {
        ZitiHttp http = ZitiHttp.of(ends.system(), alice.context());

        assertThatThrownBy(() -> Stack.await(
                        http.singleRequest(org.apache.pekko.http.javadsl.model.HttpRequest.POST("http://nowhere/"))))
                .hasStackTraceContaining("nowhere: no service");
        assertThatThrownBy(() -> Stack.await(
                        http.singleRequest(org.apache.pekko.http.javadsl.model.HttpRequest.POST("http://shop.ziti/"))))
                .hasStackTraceContaining("has no host");
    }
}
