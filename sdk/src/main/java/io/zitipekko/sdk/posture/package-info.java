/** The posture checks that a service asks for. */
@NullMarked
package io.zitipekko.sdk.posture;

import org.jspecify.annotations.NullMarked;
