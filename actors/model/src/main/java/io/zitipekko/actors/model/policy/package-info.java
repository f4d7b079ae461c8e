/** The rights that policies grant: the policy index and decisions. Does not use Pekko. */
@NullMarked
package io.zitipekko.actors.model.policy;

import org.jspecify.annotations.NullMarked;
