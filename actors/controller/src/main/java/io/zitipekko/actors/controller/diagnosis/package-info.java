/** Explains why a dial fails, and what is unhealthy in a network. */
@NullMarked
package io.zitipekko.actors.controller.diagnosis;

import org.jspecify.annotations.NullMarked;
