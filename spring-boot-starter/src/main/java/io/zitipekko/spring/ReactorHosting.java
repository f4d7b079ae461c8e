package io.zitipekko.spring;

import io.zitipekko.netty.ZitiReactor;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.sdk.host.Caller;
import io.zitipekko.sdk.socket.ZitiSockets;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRequest;

/** Hosts a service with WebFlux on Reactor Netty. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass({HttpServerRequest.class, NettyReactiveWebServerFactory.class})
@ConditionalOnProperty("ziti.service-name")
class ReactorHosting {
    private static final Logger LOG = LoggerFactory.getLogger(ReactorHosting.class);

    @Bean
    @Order(Ordered.LOWEST_PRECEDENCE)
    WebServerFactoryCustomizer<NettyReactiveWebServerFactory> zitiReactiveService(
            ZitiSockets sockets, @Value("${ziti.service-name}") String service, Environment environment) {
        BindOptions options = BindOptions.DEFAULTS.withKeepsTrying(ServiceHosting.keepsTrying(environment));
        return factory -> {
            // Spring Boot would replace our loops with these after all customizers have run, and so open a port.
            factory.setResourceFactory(null);
            factory.addServerCustomizers(server -> ZitiReactor.host(server, sockets, service, options)
                    .doOnBound(_ -> LOG.info("The web server hosts service '{}' and opens no port", service)));
        };
    }

    @Bean
    CallerAsPrincipal zitiCallerAsPrincipal() {
        return new CallerAsPrincipal();
    }

    /** Forwarded headers may have replaced the request's remote address, but not that of its connection. */
    static Optional<Caller> caller(ServerWebExchange exchange) {
        return ServerHttpRequestDecorator.<Object>getNativeRequest(exchange.getRequest())
                        instanceof HttpServerRequest request
                ? Caller.of(request.connectionRemoteAddress())
                : Optional.empty();
    }

    /** It comes first, so that Spring Security can put its own principal in its place. */
    static final class CallerAsPrincipal implements WebFilter, Ordered {
        @Override
        public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
            return chain.filter(caller(exchange)
                    .map(caller ->
                            exchange.mutate().principal(Mono.just(caller)).build())
                    .orElse(exchange));
        }

        @Override
        public int getOrder() {
            return Ordered.HIGHEST_PRECEDENCE;
        }
    }
}
