package io.zitipekko.bodies;

import java.util.Optional;

/** The URL of a controller's public name, if it has one. */
public record PublicUrlBody(Optional<String> url) {}
