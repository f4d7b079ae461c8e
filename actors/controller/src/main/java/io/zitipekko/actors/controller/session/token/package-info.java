/** API sessions of access tokens. The model stores only their revocations (protocol/05 sections 4.2 and 6.6). */
@NullMarked
package io.zitipekko.actors.controller.session.token;

import org.jspecify.annotations.NullMarked;
