/** Networks that OpenZiti created, tested without OpenZiti. */
@NullMarked
package io.zitipekko.node.openziti;

import org.jspecify.annotations.NullMarked;
