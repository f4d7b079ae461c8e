package io.zitipekko.spring;

import jakarta.servlet.Filter;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.security.web.authentication.AnonymousAuthenticationFilter;

/**
 * Authenticates the requests of Spring MVC as their {@link Caller}, unless another login has: {@code http.with(new ZitiSecurity())}. Roles
 * become {@code ROLE_NAME}, and a person's groups {@code GROUP_NAME}. The starter does not do this by itself, because an application's own
 * login would then no longer be needed.
 */
public final class ZitiSecurity extends AbstractHttpConfigurer<ZitiSecurity, HttpSecurity> {
    @Override
    public void configure(HttpSecurity http) {
        SecurityContextHolderStrategy contexts = getSecurityContextHolderStrategy();
        Filter filter = (request, response, chain) -> {
            if (contexts.getContext().getAuthentication() == null) {
                CallerConnection.caller(request).ifPresent(caller -> {
                    SecurityContext context = contexts.createEmptyContext();
                    context.setAuthentication(new CallerAuthentication(caller));
                    contexts.setContext(context);
                });
            }
            chain.doFilter(request, response);
        };
        http.addFilterBefore(filter, AnonymousAuthenticationFilter.class);
    }
}
