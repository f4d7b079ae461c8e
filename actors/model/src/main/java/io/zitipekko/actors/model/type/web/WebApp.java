package io.zitipekko.actors.model.type.web;

import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.transport.address.HostPort;
import java.util.List;

/**
 * A service with a {@value WebApps#CONFIG_TYPE} config.
 *
 * @param name the first label of its DNS name
 * @param target the app as its hosts reach it
 * @param ca verifies a target with TLS; empty for the system's CAs
 * @param origins the other origins whose pages may send requests to it
 */
public record WebApp(Service service, String name, boolean tls, HostPort target, String ca, List<String> origins) {}
