/** Commands to use services without writing code: enroll, proxy, host. */
@NullMarked
package io.zitipekko.command.application;

import org.jspecify.annotations.NullMarked;
