package io.zitipekko.gateway;

import io.zitipekko.actors.model.type.web.WebApp;
import java.util.Optional;

/**
 * A web app with what is costly to make for it.
 *
 * @param assertions empty until its key is stored
 * @param tls empty for an app that speaks plain HTTP
 */
record Site(WebApp app, Forwarding forwarding, Optional<Assertions> assertions, Optional<AppTls> tls) {}
