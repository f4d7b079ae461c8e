package io.zitipekko.api.oidc;

import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.oidc.login.AuthorizeRoutes;
import io.zitipekko.api.oidc.login.FactorRoutes;
import io.zitipekko.api.oidc.login.LoginRoutes;

/** Builds the routes of the OpenID provider. */
public final class OidcApi {
    private OidcApi() {}

    /** All routes below {@code /oidc}. */
    public static ApiRoutes routes(OidcContext context) {
        ApiRoutes.Builder routes = ApiRoutes.under("/oidc").errors(Answers::error);
        new DiscoveryRoutes(context).addTo(routes);
        new AuthorizeRoutes(context).addTo(routes);
        new LoginRoutes(context).addTo(routes);
        new FactorRoutes(context).addTo(routes);
        new TokenRoutes(context).addTo(routes);
        new InfoRoutes(context).addTo(routes);
        new LogoutRoutes(context).addTo(routes);
        return routes.build();
    }
}
