package io.zitipekko.bodies;

import java.util.Optional;

/** What an approver adds to a decision. */
public record DecisionBody(Optional<String> comment) {}
