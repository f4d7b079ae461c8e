/** Records a controller's events in an SQLite file, within limits of age and size (decision 36). */
@NullMarked
package io.zitipekko.actors.controller.history.store;

import org.jspecify.annotations.NullMarked;
