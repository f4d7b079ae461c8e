/** Traces of control channels, for administrators. protocol/08 section 5. */
@NullMarked
package io.zitipekko.actors.controller.fabric.control.tap;

import org.jspecify.annotations.NullMarked;
