/** Turns bodies into JSON trees and back. */
@NullMarked
package io.zitipekko.bodies.json;

import org.jspecify.annotations.NullMarked;
