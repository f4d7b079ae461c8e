package io.zitipekko.actors.model;

import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.entity.SsoProviderBuilder;
import io.zitipekko.actors.model.id.SsoProviderId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.people.SsoProviders;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** SSO providers for tests. */
public final class SampleProviders {
    private SampleProviders() {}

    /** With the admin group {@code admins}. It is new, so the default administrator's session goes on for an hour. */
    public static SsoProvider justAddedWithAdmins(String name) {
        return named(name).withAdminGroup("admins").withMeta(Entity.Meta.created(Instant.now(), Map.of()));
    }

    /** Admits the domain example.com, and has no group prefix. */
    public static SsoProvider named(String name) {
        String issuer = "https://" + name + ".test";
        return SsoProviderBuilder.builder()
                .id(new SsoProviderId(name))
                .meta(Samples.META)
                .name(name)
                .preset(SsoProvider.Preset.GENERIC)
                .issuer(issuer)
                .endpoints(new SsoProvider.Endpoints(issuer + "/keys", issuer + "/auth", issuer + "/token"))
                .clientId("ziti")
                .domains(List.of("example.com"))
                .groupsClaim("groups")
                .groupPrefix("")
                .loginPeriodSeconds(SsoProviders.USUAL_PERIOD.toSeconds())
                .authPolicyId(AuthPolicies.DEFAULT)
                .build();
    }
}
