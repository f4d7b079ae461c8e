/** The tables of entities. */
@NullMarked
package io.zitipekko.command.edge.list;

import org.jspecify.annotations.NullMarked;
