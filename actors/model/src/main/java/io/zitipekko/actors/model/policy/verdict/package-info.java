/** The one rule for when access ends. Everything that lasts has an origin, and {@code Verdicts} judges it. */
@NullMarked
package io.zitipekko.actors.model.policy.verdict;

import org.jspecify.annotations.NullMarked;
