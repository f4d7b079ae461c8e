/** The requests and responses of our own routes. Each record serves its route, the OpenAPI document, the CLI and the types of the pages. */
@NullMarked
package io.zitipekko.bodies;

import org.jspecify.annotations.NullMarked;
