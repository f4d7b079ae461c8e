/** The dashboard: its files, and the data that its scripts poll. */
@NullMarked
package io.zitipekko.api.dashboard;

import org.jspecify.annotations.NullMarked;
