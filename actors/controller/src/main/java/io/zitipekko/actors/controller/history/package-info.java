/** The history of who reached what: its records, and the queries that one controller answers. */
@NullMarked
package io.zitipekko.actors.controller.history;

import org.jspecify.annotations.NullMarked;
