package io.zitipekko.spring;

import io.zitipekko.sdk.host.Caller;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AbstractAuthenticationToken;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.Transient;
import org.springframework.security.core.authority.SimpleGrantedAuthority;

/** A caller for Spring Security. It is never stored in a session, because each request has the roles of its own time. */
@Transient
final class CallerAuthentication extends AbstractAuthenticationToken {
    private static final long serialVersionUID = 1;

    private final transient Caller caller;

    CallerAuthentication(Caller caller) {
        super(Stream.concat(
                        caller.roles().stream().map(role -> "ROLE_" + role),
                        caller.groups().stream().map(group -> "GROUP_" + group))
                .<GrantedAuthority>map(SimpleGrantedAuthority::new)
                .toList());
        this.caller = caller;
        setAuthenticated(true);
    }

    @Override
    public Caller getPrincipal() {
        return caller;
    }

    @Override
    public @Nullable Object getCredentials() {
        return null;
    }
}
