/** Networks that OpenZiti created, tested without OpenZiti. */
@NullMarked
package io.zitipekko.openziti;

import org.jspecify.annotations.NullMarked;
