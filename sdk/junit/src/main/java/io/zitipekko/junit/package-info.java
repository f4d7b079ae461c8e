/** A network in memory, for the tests of applications. */
@NullMarked
package io.zitipekko.junit;

import org.jspecify.annotations.NullMarked;
