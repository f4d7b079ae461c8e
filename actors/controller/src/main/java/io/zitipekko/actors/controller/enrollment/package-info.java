/** Enrollment and renewal: identities and routers get their certificates and passwords here. */
@NullMarked
package io.zitipekko.actors.controller.enrollment;

import org.jspecify.annotations.NullMarked;
