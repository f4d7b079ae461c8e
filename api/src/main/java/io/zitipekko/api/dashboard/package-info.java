/** The dashboard: its files, the data that its scripts poll, and the routes of approvers. */
@NullMarked
package io.zitipekko.api.dashboard;

import org.jspecify.annotations.NullMarked;
