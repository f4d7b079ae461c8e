package io.zitipekko.actors.controller.diagnosis;

import java.util.List;
import java.util.Map;

/**
 * The answer to a {@link Question}.
 *
 * @param steps up to the first that fails
 * @param appData the app data that a tunneler would send with this dial; empty if the identity may not dial
 */
public record Answer(List<Step> steps, Map<String, String> appData) {}
