/** Runs one command in namespaces from which its only way to a network leads through this process. */
@NullMarked
package io.zitipekko.actors.tunneler.sandbox;

import org.jspecify.annotations.NullMarked;
