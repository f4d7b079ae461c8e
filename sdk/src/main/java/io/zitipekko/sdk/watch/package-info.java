/**
 * Tells applications when their services change. A router says which services have changed, and a controller says how.
 * So idle applications cost a controller little, and a router cannot forge a config.
 */
@NullMarked
package io.zitipekko.sdk.watch;

import org.jspecify.annotations.NullMarked;
