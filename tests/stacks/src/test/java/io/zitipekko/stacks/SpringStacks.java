package io.zitipekko.stacks;

import io.zitipekko.netty.ZitiReactor;
import io.zitipekko.sdk.host.Caller;
import io.zitipekko.spring.ZitiReactiveSecurity;
import io.zitipekko.spring.ZitiSecurity;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.http.client.reactive.ReactorClientHttpConnector;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.function.client.WebClient;

/** Spring Boot applications that only the role {@code billing} may call. */
final class SpringStacks {
    private SpringStacks() {}

    @SpringBootConfiguration
    @EnableAutoConfiguration
    @RestController
    static class Mvc {
        @Bean
        SecurityFilterChain security(HttpSecurity http) {
            return http.with(new ZitiSecurity())
                    .csrf(csrf -> csrf.disable())
                    .authorizeHttpRequests(requests -> requests.anyRequest().hasRole("billing"))
                    .build();
        }

        @PostMapping("/")
        String echo(Authentication authentication, @RequestBody String text) {
            return Stack.answer((Caller) authentication.getPrincipal(), text);
        }
    }

    @SpringBootConfiguration
    @EnableAutoConfiguration
    @RestController
    static class WebFlux {
        /** Spring Boot would prefer Tomcat, which is on this class path too. */
        @Bean
        NettyReactiveWebServerFactory netty() {
            return new NettyReactiveWebServerFactory();
        }

        @Bean
        SecurityWebFilterChain security(ServerHttpSecurity http) {
            return ZitiReactiveSecurity.authenticateCallers(http)
                    .csrf(csrf -> csrf.disable())
                    .authorizeExchange(exchanges -> exchanges.anyExchange().hasRole("billing"))
                    .build();
        }

        @PostMapping("/")
        String echo(Authentication authentication, @RequestBody String text) {
            return Stack.answer((Caller) authentication.getPrincipal(), text);
        }
    }

    static void serve(Stack.Ends ends, Class<?> application, WebApplicationType type, String... properties) {
        ends.closeLater(new SpringApplicationBuilder(application)
                .web(type)
                .properties(
                        "ziti.service-name=" + ends.service(),
                        "spring.http.codecs.max-in-memory-size=4MB",
                        "server.shutdown=immediate")
                .properties(properties)
                .initializers(context -> context.getBeanFactory().registerSingleton("host", ends.host()))
                .run());
    }

    static Stack.Call mvc(Stack.Ends ends) {
        serve(ends, Mvc.class, WebApplicationType.SERVLET);
        HttpClient http = ends.client().httpClient();
        ends.closeLater(http::shutdownNow);
        return text -> http.send(post(ends.service(), text).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    static HttpRequest.Builder post(String host, String text) {
        return HttpRequest.newBuilder(URI.create("http://" + host + "/"))
                .header("Content-Type", "text/plain")
                .POST(HttpRequest.BodyPublishers.ofString(text));
    }

    static Stack.Call webFlux(Stack.Ends ends) {
        serve(ends, WebFlux.class, WebApplicationType.REACTIVE);
        WebClient client = WebClient.builder()
                .clientConnector(new ReactorClientHttpConnector(ZitiReactor.client(ends.client())))
                .codecs(codecs -> codecs.defaultCodecs().maxInMemorySize(4 << 20))
                .build();
        return text -> client.post()
                .uri("http://" + ends.service() + "/")
                .bodyValue(text)
                .retrieve()
                .bodyToMono(String.class)
                .block();
    }
}
