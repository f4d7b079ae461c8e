/** Regular expressions from callers, matched in linear time. */
@NullMarked
package io.zitipekko.actors.model.pattern;

import org.jspecify.annotations.NullMarked;
