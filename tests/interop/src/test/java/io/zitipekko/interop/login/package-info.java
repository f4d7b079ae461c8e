/** Log-ins with a real browser: at our own pages, and at an identity provider that others wrote. */
@NullMarked
package io.zitipekko.interop.login;

import org.jspecify.annotations.NullMarked;
