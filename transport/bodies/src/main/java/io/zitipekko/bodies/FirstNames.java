package io.zitipekko.bodies;

import java.util.List;

/** The beginning of a list of names. */
public record FirstNames(int count, List<String> first) {}
