/** Where hosts connect to. Hosts enforce these rules, and controllers report by the same ones. */
@NullMarked
package io.zitipekko.bodies.destination;

import org.jspecify.annotations.NullMarked;
