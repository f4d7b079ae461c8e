/** Checks credentials of identities: passwords, certificates, external tokens and second factors. */
@NullMarked
package io.zitipekko.actors.controller.login;

import org.jspecify.annotations.NullMarked;
