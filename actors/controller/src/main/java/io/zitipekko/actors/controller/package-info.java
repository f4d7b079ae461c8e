/** The root of a controller: starts its parts and gives them to the APIs. */
@NullMarked
package io.zitipekko.actors.controller;

import org.jspecify.annotations.NullMarked;
