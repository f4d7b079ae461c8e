/** Starts, imports and repairs a controller. */
@NullMarked
package io.zitipekko.node.controller;

import org.jspecify.annotations.NullMarked;
