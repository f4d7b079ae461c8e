/** Asks controllers for the data model. */
@NullMarked
package io.zitipekko.actors.router.control.datamodel;

import org.jspecify.annotations.NullMarked;
