package io.zitipekko.spring;

import org.springframework.security.config.web.server.SecurityWebFiltersOrder;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.web.server.WebFilter;
import reactor.core.publisher.Mono;

/** Like {@link ZitiSecurity}, for WebFlux. */
public final class ZitiReactiveSecurity {
    private ZitiReactiveSecurity() {}

    /** Returns {@code http}. */
    public static ServerHttpSecurity authenticateCallers(ServerHttpSecurity http) {
        WebFilter filter = (exchange, chain) -> ReactorHosting.caller(exchange)
                .map(caller -> ReactiveSecurityContextHolder.getContext()
                        .filter(context -> context.getAuthentication() != null)
                        .defaultIfEmpty(new SecurityContextImpl(new CallerAuthentication(caller)))
                        .flatMap(context -> chain.filter(exchange)
                                .contextWrite(ReactiveSecurityContextHolder.withSecurityContext(Mono.just(context)))))
                .orElseGet(() -> chain.filter(exchange));
        return http.addFilterBefore(filter, SecurityWebFiltersOrder.ANONYMOUS_AUTHENTICATION);
    }
}
