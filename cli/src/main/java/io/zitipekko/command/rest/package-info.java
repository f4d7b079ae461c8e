/** {@code api}: any request to the REST APIs, with the saved login. */
@NullMarked
package io.zitipekko.command.rest;

import org.jspecify.annotations.NullMarked;
