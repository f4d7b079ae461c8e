/** The network as one file: its export, and the plan that turns a file into one proposal. */
@NullMarked
package io.zitipekko.api.management.network;

import org.jspecify.annotations.NullMarked;
