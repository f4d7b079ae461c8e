/** Who has really used which service, by the histories of all controllers. */
@NullMarked
package io.zitipekko.actors.controller.history.use;

import org.jspecify.annotations.NullMarked;
