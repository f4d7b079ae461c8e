/** What the OpenAPI document says about a field beyond its Java type. */
@NullMarked
package io.zitipekko.bodies.schema;

import org.jspecify.annotations.NullMarked;
